// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.EncodedKeySpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.jcajce.interfaces.MLDSAPrivateKey;
import org.bouncycastle.jcajce.spec.ContextParameterSpec;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.key.PqcOpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.SignatureContextSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and signatures of ML-DSA, SLH-DSA and ML-KEM, between the token, Bouncy Castle and the platform. */
class PqcTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();

    @TempDir
    Path folder;

    private Provider provider;
    private KeyStore store;

    @BeforeEach
    void logIn() throws Exception {
        provider = TestToken.in(folder).provider();
        store = TestToken.keyStore(provider);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-44", "ML-DSA-65", "ML-DSA-87", "SLH-DSA-SHA2-128F", "SLH-DSA-SHAKE-192F"})
    void a_signature_is_the_same_to_the_token_and_to_bouncy_castle(String algorithm) throws Exception {
        KeyPair mine = generate(algorithm, algorithm);
        assertVerified(
                BOUNCY_CASTLE,
                algorithm,
                toBouncyCastle(algorithm, mine.getPublic()),
                sign(provider, algorithm, mine.getPrivate()));
        KeyPair theirs = KeyPairGenerator.getInstance(algorithm, BOUNCY_CASTLE).generateKeyPair();
        assertVerified(provider, algorithm, theirs.getPublic(), sign(BOUNCY_CASTLE, algorithm, theirs.getPrivate()));
    }

    @EnabledForJreRange(min = JRE.JAVA_24)
    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-44", "ML-DSA-65", "ML-DSA-87"})
    void a_signature_is_the_same_to_the_token_and_to_the_platform(String set) throws Exception {
        Provider platform = KeyFactory.getInstance("ML-DSA").getProvider();
        KeyPair mine = generate("ML-DSA", set);
        assertEquals(
                mine.getPublic(),
                KeyFactory.getInstance("ML-DSA", platform)
                        .generatePublic(new X509EncodedKeySpec(mine.getPublic().getEncoded())));
        assertVerified(platform, "ML-DSA", mine.getPublic(), sign(provider, "ML-DSA", mine.getPrivate()));
        KeyPair theirs = KeyPairGenerator.getInstance(set, platform).generateKeyPair();
        assertVerified(provider, set, theirs.getPublic(), sign(platform, "ML-DSA", theirs.getPrivate()));
        PrivateKey imported = KeyFactory.getInstance("ML-DSA", provider)
                .generatePrivate(new PKCS8EncodedKeySpec(theirs.getPrivate().getEncoded()));
        assertVerified(platform, "ML-DSA", theirs.getPublic(), sign(provider, set, imported));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-44", "SLH-DSA-SHAKE-128F", "ML-KEM-1024"})
    void a_private_key_says_its_parameter_set_and_shows_nothing(String set) throws Exception {
        KeyPair pair = generate(set, set);
        PqcOpaqueKey key = assertInstanceOf(PqcOpaqueKey.class, pair.getPrivate());
        assertNull(key.getFormat());
        assertNull(key.getEncoded());
        assertTrue(set.startsWith(key.getAlgorithm() + "-"), key.getAlgorithm());
        assertEquals(set, key.getParams().getName());
        assertEquals("X.509", pair.getPublic().getFormat());
        assertEquals(key.getAlgorithm(), pair.getPublic().getAlgorithm());
        assertEquals(
                pair.getPublic(),
                KeyFactory.getInstance(set, provider)
                        .generatePublic(new X509EncodedKeySpec(pair.getPublic().getEncoded())));
    }

    @Test
    void a_private_key_is_imported_as_seed_as_expanded_key_and_as_both() throws Exception {
        KeyPair theirs =
                KeyPairGenerator.getInstance("ML-DSA-65", BOUNCY_CASTLE).generateKeyPair();
        MLDSAPrivateKey software = (MLDSAPrivateKey) theirs.getPrivate();
        byte[] both = software.getEncoded();
        byte[] seed = software.getPrivateKey(true).getEncoded();
        byte[] expanded = software.getPrivateKey(false).getEncoded();
        assertEquals(List.of(0x30, 0x80, 0x04), List.of(form(both), form(seed), form(expanded)));
        KeyFactory factory = KeyFactory.getInstance("ML-DSA", provider);
        for (byte[] encoded : List.of(both, seed, expanded)) {
            PrivateKey imported = factory.generatePrivate(new PKCS8EncodedKeySpec(encoded));
            assertVerified(BOUNCY_CASTLE, "ML-DSA-65", theirs.getPublic(), sign(provider, "ML-DSA-65", imported));
        }
        both[both.length - 1] ^= 1;
        assertThrows(InvalidKeySpecException.class, () -> factory.generatePrivate(new PKCS8EncodedKeySpec(both)));
        KeyFactory another = KeyFactory.getInstance("ML-DSA-44", provider);
        assertThrows(InvalidKeySpecException.class, () -> another.generatePrivate(new PKCS8EncodedKeySpec(seed)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-44", "ML-DSA-65", "ML-DSA-87"})
    void an_expanded_key_with_a_coefficient_out_of_range_is_refused(String set) throws Exception {
        MLDSAPrivateKey software = (MLDSAPrivateKey) KeyPairGenerator.getInstance(set, BOUNCY_CASTLE)
                .generateKeyPair()
                .getPrivate();
        byte[] encoded = software.getPrivateKey(false).getEncoded();
        KeyFactory factory = KeyFactory.getInstance(set, provider);
        factory.generatePrivate(new PKCS8EncodedKeySpec(encoded));
        // The last coefficient of s2, just before t0. So small a change almost never alters the public key.
        int rows = set.charAt("ML-DSA-".length()) - '0';
        encoded[encoded.length - rows * 416 - 1] |= (byte) 0xe0;
        assertThrows(InvalidKeySpecException.class, () -> factory.generatePrivate(new PKCS8EncodedKeySpec(encoded)));
    }

    private static int form(byte[] privateInfo) {
        return PrivateKeyInfo.getInstance(privateInfo).getPrivateKey().getOctets()[0] & 0xff;
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA", "SLH-DSA", "ML-KEM"})
    void an_encoding_that_is_cut_or_of_another_algorithm_is_no_key(String family) throws Exception {
        KeyPair software = KeyPairGenerator.getInstance(family, BOUNCY_CASTLE).generateKeyPair();
        KeyFactory factory = KeyFactory.getInstance(family, provider);
        KeyFactory other = KeyFactory.getInstance(family.equals("ML-KEM") ? "ML-DSA" : "ML-KEM", provider);
        byte[] secret = software.getPrivate().getEncoded();
        byte[] open = software.getPublic().getEncoded();
        for (int length : new int[] {0, 1, 2, 5, 20, open.length - 1}) {
            EncodedKeySpec cutSecret = new PKCS8EncodedKeySpec(Arrays.copyOf(secret, length));
            assertThrows(InvalidKeySpecException.class, () -> factory.generatePrivate(cutSecret));
            EncodedKeySpec cutOpen = new X509EncodedKeySpec(Arrays.copyOf(open, length));
            assertThrows(InvalidKeySpecException.class, () -> factory.generatePublic(cutOpen));
        }
        assertThrows(InvalidKeySpecException.class, () -> other.generatePrivate(new PKCS8EncodedKeySpec(secret)));
        assertThrows(InvalidKeySpecException.class, () -> other.generatePublic(new X509EncodedKeySpec(open)));
    }

    @Test
    void a_signature_under_a_context_is_none_without_it() throws Exception {
        byte[] context = {7, 7};
        KeyPair pair = generate("ML-DSA", "ML-DSA-44");
        Signature signer = Signature.getInstance("ML-DSA", provider);
        signer.setParameter(SignatureContextSpec.of(context).deterministic());
        signer.initSign(pair.getPrivate());
        signer.update(DATA);
        byte[] first = signer.sign();
        signer.update(DATA);
        assertArrayEquals(first, signer.sign());
        signer.setParameter(SignatureContextSpec.of(context));
        signer.update(DATA);
        assertFalse(Arrays.equals(first, signer.sign()), "hedged");

        Signature verifier = Signature.getInstance("ML-DSA", BOUNCY_CASTLE);
        PublicKey toThem = toBouncyCastle("ML-DSA", pair.getPublic());
        verifier.initVerify(toThem);
        verifier.setParameter(new ContextParameterSpec(context));
        verifier.update(DATA);
        assertTrue(verifier.verify(first));
        Signature without = Signature.getInstance("ML-DSA", BOUNCY_CASTLE);
        without.initVerify(toThem);
        without.update(DATA);
        assertFalse(without.verify(first));
        assertThrows(
                InvalidAlgorithmParameterException.class, () -> signer.setParameter(new NamedParameterSpec("ML-DSA")));
        assertThrows(IllegalArgumentException.class, () -> SignatureContextSpec.of(new byte[256]));
    }

    @Test
    void a_parameter_set_is_asked_for_by_name_and_not_by_bits() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("ML-DSA", provider);
        assertEquals("ML-DSA-65", set(generator.generateKeyPair()));
        generator.initialize(new NamedParameterSpec("ML-DSA-87"));
        assertEquals("ML-DSA-87", set(generator.generateKeyPair()));
        assertThrows(InvalidParameterException.class, () -> generator.initialize(65));
        assertThrows(
                InvalidAlgorithmParameterException.class,
                () -> generator.initialize(new NamedParameterSpec("ML-KEM-512")));
        KeyPairGenerator fixed = KeyPairGenerator.getInstance("ML-DSA-44", provider);
        assertThrows(
                InvalidAlgorithmParameterException.class, () -> fixed.initialize(new NamedParameterSpec("ML-DSA-65")));
        Signature other = Signature.getInstance("ML-DSA-65", provider);
        assertThrows(
                InvalidKeyException.class,
                () -> other.initSign(fixed.generateKeyPair().getPrivate()));
    }

    private static String set(KeyPair pair) {
        return ((PqcOpaqueKey) pair.getPrivate()).getParams().getName();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ML-DSA-65", "SLH-DSA-SHA2-128F"})
    void the_key_store_keeps_a_key_with_its_certificate(String algorithm) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, provider);
        generator.initialize(FerroKeySpec.builder().label("k").build());
        KeyPair pair = generator.generateKeyPair();
        X509Certificate certificate = TestCertificates.selfSigned("k", pair, algorithm, provider);
        certificate.verify(certificate.getPublicKey(), provider);
        assertTrue(new JcaX509CertificateHolder(certificate)
                .isSignatureValid(new JcaContentVerifierProviderBuilder()
                        .setProvider(BOUNCY_CASTLE)
                        .build(toBouncyCastle(algorithm, pair.getPublic()))));
        store.setKeyEntry("k", store.getKey("k", null), null, new Certificate[] {certificate});
        KeyStore again = TestToken.keyStore(provider);
        PrivateKey key = assertInstanceOf(PrivateKey.class, again.getKey("k", null));
        assertEquals(pair.getPrivate(), key);
        assertInstanceOf(OpaqueKey.class, key);
        PublicKey found = again.getCertificate("k").getPublicKey();
        assertEquals(
                pair.getPublic(), KeyFactory.getInstance(algorithm, provider).translateKey(found));
        assertVerified(provider, algorithm, found, sign(provider, algorithm, key));
    }

    @Test
    void the_key_store_imports_a_software_key() throws Exception {
        KeyPair software =
                KeyPairGenerator.getInstance("ML-DSA-44", BOUNCY_CASTLE).generateKeyPair();
        X509Certificate certificate = TestCertificates.selfSigned("k", software, "ML-DSA-44", BOUNCY_CASTLE);
        store.setKeyEntry("imported", software.getPrivate(), null, new Certificate[] {certificate});
        PqcOpaqueKey key = assertInstanceOf(PqcOpaqueKey.class, store.getKey("imported", null));
        assertVerified(BOUNCY_CASTLE, "ML-DSA-44", software.getPublic(), sign(provider, "ML-DSA-44", key));
    }

    private KeyPair generate(String algorithm, String set) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, provider);
        generator.initialize(FerroKeySpec.builder()
                .session()
                .parameters(new NamedParameterSpec(set))
                .build());
        return generator.generateKeyPair();
    }

    /** Bouncy Castle's SLH-DSA takes no public key but its own. */
    private static PublicKey toBouncyCastle(String algorithm, PublicKey key) throws Exception {
        return KeyFactory.getInstance(algorithm, BOUNCY_CASTLE)
                .generatePublic(new X509EncodedKeySpec(key.getEncoded()));
    }

    private static byte[] sign(Provider by, String algorithm, PrivateKey key) throws Exception {
        Signature signer = Signature.getInstance(algorithm, by);
        signer.initSign(key);
        signer.update(DATA, 0, 2);
        signer.update(DATA, 2, 1);
        return signer.sign();
    }

    private static void assertVerified(Provider by, String algorithm, PublicKey key, byte[] signature)
            throws Exception {
        Signature verifier = Signature.getInstance(algorithm, by);
        verifier.initVerify(key);
        verifier.update(DATA);
        assertTrue(verifier.verify(signature));
        signature[signature.length / 2] ^= 1;
        verifier.initVerify(key);
        verifier.update(DATA);
        assertFalse(verifier.verify(signature));
    }
}
