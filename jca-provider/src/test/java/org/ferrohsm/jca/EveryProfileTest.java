// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.CipherOutputStream;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.KeyUsage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a program does without naming usages or IVs works under every profile. */
class EveryProfileTest {
    private static final byte[] DATA = new byte[37];
    private static final Map<Profile, FerroHsmProvider> PROVIDERS = new EnumMap<>(Profile.class);

    @BeforeAll
    static void open(@TempDir Path folder) throws Exception {
        TestToken token = TestToken.in(folder);
        for (Profile profile : Profile.values()) {
            token.addToken(profile.name(), profile);
        }
        for (Profile profile : Profile.values()) {
            Provider provider = new FerroHsmProvider().configure(token.config() + "token = " + profile.name());
            TestToken.keyStore(provider);
            PROVIDERS.put(profile, (FerroHsmProvider) provider);
        }
    }

    @AfterAll
    static void close() {
        PROVIDERS.values().forEach(FerroHsmProvider::close);
    }

    private static Provider provider(Profile profile) {
        return Objects.requireNonNull(PROVIDERS.get(profile));
    }

    @ParameterizedTest
    @EnumSource
    void the_iv_can_be_read_before_the_associated_data_or_after_the_end(Profile profile) throws Exception {
        SecretKey key = KeyGenerator.getInstance("AES", provider(profile)).generateKey();
        for (String name : List.of("AES/GCM/NoPadding", "AES/CCM/NoPadding")) {
            for (byte[] data : List.of(DATA, new byte[0])) {
                Cipher cipher = Cipher.getInstance(name, provider(profile));
                cipher.init(Cipher.ENCRYPT_MODE, key);
                byte[] early = cipher.getIV();
                cipher.updateAAD(DATA);
                ByteArrayOutputStream streamed = new ByteArrayOutputStream();
                try (CipherOutputStream out = new CipherOutputStream(streamed, cipher)) {
                    out.write(data);
                }
                assertArrayEquals(early, cipher.getIV());
                assertThrows(IllegalStateException.class, cipher::doFinal);

                cipher.init(Cipher.ENCRYPT_MODE, key);
                byte[] whole = cipher.doFinal(data);
                assertFalse(Arrays.equals(early, cipher.getIV()));
                AlgorithmParameters late = cipher.getParameters();

                cipher.init(Cipher.DECRYPT_MODE, key, late);
                assertArrayEquals(data, cipher.doFinal(whole));
                cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(128, early));
                cipher.updateAAD(DATA);
                assertArrayEquals(data, cipher.doFinal(streamed.toByteArray()));
            }
        }
    }

    @Test
    void strict_refuses_a_programs_iv_with_advice_that_java_can_follow() throws Exception {
        Provider strict = provider(Profile.STRICT);
        SecretKey key = KeyGenerator.getInstance("AES", strict).generateKey();
        GCMParameterSpec own = new GCMParameterSpec(128, new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12});
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", strict);
        Exception refusal = assertThrows(
                InvalidAlgorithmParameterException.class, () -> cipher.init(Cipher.ENCRYPT_MODE, key, own));
        assertTrue(refusal.toString().contains("getIV"));
    }

    @ParameterizedTest
    @EnumSource
    void pairs_are_generated_or_imported_and_stored_as_keytool_does_it(Profile profile) throws Exception {
        Provider provider = provider(profile);
        KeyStore store = TestToken.keyStore(provider);
        for (String kind : List.of("EC", "RSA", "Ed25519")) {
            for (KeyPairGenerator generator :
                    List.of(KeyPairGenerator.getInstance(kind, provider), KeyPairGenerator.getInstance(kind))) {
                if (kind.equals("RSA")) {
                    generator.initialize(2048);
                }
                KeyPair pair = generator.generateKeyPair();
                String alias = kind + generator.getProvider().getName();
                String algorithm = TestCertificates.algorithm(pair.getPrivate());
                Provider signing = provider.equals(generator.getProvider())
                        ? provider
                        : Signature.getInstance(algorithm).getProvider();
                Certificate certificate = TestCertificates.selfSigned(alias, pair, algorithm, signing);
                store.setKeyEntry(alias, pair.getPrivate(), null, new Certificate[] {certificate});

                Signature signature = Signature.getInstance(algorithm, provider);
                signature.initSign((PrivateKey) store.getKey(alias, null));
                byte[] signed = signature.sign();
                signature.initVerify(certificate);
                assertTrue(signature.verify(signed), alias);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_public_key_encrypts_in_the_token(Profile profile) throws Exception {
        Provider provider = provider(profile);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", provider);
        generator.initialize(FerroKeySpec.builder()
                .session()
                .keySize(2048)
                .usages(KeyUsage.ENCRYPT, KeyUsage.DECRYPT)
                .build());
        KeyPair pair = generator.generateKeyPair();
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-256AndMGF1Padding", provider);
        cipher.init(Cipher.ENCRYPT_MODE, pair.getPublic());
        byte[] sealed = cipher.doFinal(DATA);
        cipher.init(Cipher.DECRYPT_MODE, pair.getPrivate());
        assertEquals(DATA.length, cipher.doFinal(sealed).length);
    }
}
