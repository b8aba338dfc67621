// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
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
import java.security.cert.Certificate;
import java.security.interfaces.DSAKey;
import java.security.interfaces.DSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import javax.crypto.KeyAgreement;
import javax.crypto.interfaces.DHPublicKey;
import javax.crypto.spec.DHParameterSpec;
import javax.crypto.spec.DHPrivateKeySpec;
import javax.crypto.spec.DHPublicKeySpec;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of DSA and Diffie-Hellman, beyond what every service is asked for. */
class FiniteFieldTest {
    @TempDir
    Path folder;

    private Provider provider;
    private KeyStore store;

    @BeforeEach
    void logIn() throws Exception {
        provider = TestToken.in(folder).provider();
        store = TestToken.keyStore(provider);
    }

    @Test
    void a_dsa_key_says_its_group_and_is_found_with_its_certificate() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DSA", provider);
        generator.initialize(FerroKeySpec.builder().label("old").build());
        KeyPair pair = generator.generateKeyPair();
        store.setKeyEntry("old", pair.getPrivate(), null, new Certificate[] {
            TestCertificates.selfSigned("old", pair, "SHA256withDSA", provider)
        });
        DSAKey found = assertInstanceOf(DSAKey.class, store.getKey("old", null));
        assertEquals(
                ((DSAPublicKey) pair.getPublic()).getParams().getP(),
                found.getParams().getP());
        assertEquals(pair.getPublic(), store.getCertificate("old").getPublicKey());
    }

    /** In a group with the base 2, the private value 3 and the public one 2^10 agree on 2^30. */
    @Test
    void only_tls_gets_a_secret_without_its_leading_zeros() throws Exception {
        DHParameterSpec group = group(2048);
        assertEquals(BigInteger.TWO, group.getG());
        PrivateKey mine = KeyFactory.getInstance("DH", provider)
                .generatePrivate(new DHPrivateKeySpec(BigInteger.valueOf(3), group.getP(), group.getG()));
        PublicKey theirs = KeyFactory.getInstance("DH", "SunJCE")
                .generatePublic(new DHPublicKeySpec(BigInteger.valueOf(1024), group.getP(), group.getG()));
        KeyAgreement agreement = KeyAgreement.getInstance("DH", provider);
        agreement.init(mine);
        agreement.doPhase(theirs, true);
        byte[] secret = agreement.generateSecret();
        assertEquals(256, secret.length);
        assertEquals(BigInteger.ONE.shiftLeft(30), new BigInteger(1, secret));
        agreement.doPhase(theirs, true);
        assertArrayEquals(
                new byte[] {0x40, 0, 0, 0},
                agreement.generateSecret("TlsPremasterSecret").getEncoded());
    }

    @Test
    void a_key_of_another_group_is_refused() throws Exception {
        KeyAgreement agreement = KeyAgreement.getInstance("DH", provider);
        agreement.init(
                KeyPairGenerator.getInstance("DH", provider).generateKeyPair().getPrivate());
        KeyPairGenerator others = KeyPairGenerator.getInstance("DH", "SunJCE");
        others.initialize(3072);
        assertThrows(
                InvalidKeyException.class,
                () -> agreement.doPhase(others.generateKeyPair().getPublic(), true));
    }

    @Test
    void groups_that_the_platform_or_the_token_lacks_are_refused() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DSA", provider);
        assertThrows(InvalidParameterException.class, () -> generator.initialize(1024));
        assertThrows(
                InvalidAlgorithmParameterException.class,
                () -> generator.initialize(new ECGenParameterSpec("secp256r1")));
    }

    private static DHParameterSpec group(int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DH", "SunJCE");
        generator.initialize(bits);
        return ((DHPublicKey) generator.generateKeyPair().getPublic()).getParams();
    }
}
