// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.security.UnrecoverableEntryException;
import java.security.cert.Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckc;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.ObjectAttributes;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The token has more curves than the platform. */
class OtherCurvesTest {
    private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();

    private static FerroHsmProvider provider;
    private static KeyStore store;

    @BeforeAll
    static void open(@TempDir Path folder) throws Exception {
        provider = (FerroHsmProvider) TestToken.in(folder).provider();
        store = TestToken.keyStore(provider);
    }

    @AfterAll
    static void close() {
        provider.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secp224k1", "prime239v1", "prime239v2", "prime239v3"})
    void generated_and_imported_keys_sign_on_the_curves_that_the_platform_can_name(String curve) throws Exception {
        for (Provider maker : List.of(provider, BOUNCY_CASTLE)) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", maker);
            generator.initialize(new ECGenParameterSpec(curve));
            KeyPair pair = generator.generateKeyPair();
            PrivateKey key = pair.getPrivate() instanceof OpaqueKey
                    ? pair.getPrivate()
                    : KeyFactory.getInstance("EC", provider)
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(pair.getPrivate().getEncoded()));
            Signature signer = Signature.getInstance("SHA256withECDSA", provider);
            signer.initSign(key);
            byte[] signed = signer.sign();
            for (Provider verifying : List.of(provider, BOUNCY_CASTLE)) {
                Signature verifier = Signature.getInstance("SHA256withECDSA", verifying);
                verifier.initVerify(pair.getPublic());
                assertTrue(verifier.verify(signed));
            }
        }
    }

    @Test
    void a_key_and_a_certificate_on_an_unknown_curve_are_listed_and_disturb_no_manager() throws Exception {
        KeyPair usual = KeyPairGenerator.getInstance("EC", provider).generateKeyPair();
        store.setKeyEntry("usual", usual.getPrivate(), null, new Certificate[] {
            TestCertificates.selfSigned("usual", usual, "SHA256withECDSA", provider)
        });
        storeOnTwistedCurve(usual.getPrivate());

        assertTrue(Collections.list(store.aliases()).containsAll(List.of("twisted", "anchor")));
        assertNull(store.getKey("twisted", null));
        assertNull(store.getCertificateChain("twisted"));
        assertNotNull(store.getCreationDate("twisted"));
        assertThrows(UnrecoverableEntryException.class, () -> store.getEntry("twisted", null));
        assertFalse(store.isCertificateEntry("anchor"));
        TrustManagerFactory.getInstance("PKIX").init(store);
        for (String manager : List.of("SunX509", "PKIX")) {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(manager);
            factory.init(store, null);
            assertEquals(1, ((X509KeyManager) factory.getKeyManagers()[0]).getServerAliases("EC", null).length);
        }
    }

    private static void storeOnTwistedCurve(PrivateKey issuer) throws Exception {
        Token token = ((OpaqueKey) issuer).reference().token();
        Template curve = Template.builder()
                .put(
                        Cka.CKA_EC_PARAMS,
                        ECNamedCurveTable.getOID("brainpoolP256t1").getEncoded())
                .build();
        Template id = Template.builder().put(Cka.CKA_ID, "twisted").build();
        NamedChange generate = NamedChange.generate("twisted", Ckm.CKM_EC_KEY_PAIR_GEN, id, Optional.of(curve));
        byte[] info = token.call(session -> {
            long key = token.named()
                    .apply(session.handle(), generate, "")
                    .version()
                    .orElseThrow()
                    .handle();
            return ObjectAttributes.read(session, key, Cka.CKA_PUBLIC_KEY_INFO).bytes(Cka.CKA_PUBLIC_KEY_INFO);
        });
        Date now = Date.from(Instant.now());
        byte[] certificate = new X509v3CertificateBuilder(
                        new X500Name("CN=usual"),
                        BigInteger.ONE,
                        now,
                        now,
                        new X500Name("CN=twisted"),
                        SubjectPublicKeyInfo.getInstance(info))
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .setProvider(provider)
                        .build(issuer))
                .getEncoded();
        // Only PKCS#11 programs can store such a certificate.
        for (String label : List.of("twisted", "anchor")) {
            Template object = Template.builder()
                    .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                    .put(Cka.CKA_CERTIFICATE_TYPE, Ckc.CKC_X_509)
                    .put(Cka.CKA_TOKEN, true)
                    .put(Cka.CKA_LABEL, label)
                    .put(Cka.CKA_ID, label)
                    .put(Cka.CKA_SUBJECT, new X500Name("CN=twisted").getEncoded())
                    .put(Cka.CKA_VALUE, certificate)
                    .build();
            token.call(session -> session.create(object));
        }
    }
}
