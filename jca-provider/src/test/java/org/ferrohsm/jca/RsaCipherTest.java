// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Provider;
import java.security.spec.MGF1ParameterSpec;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** RSA encryption, exchanged with the platform's. */
class RsaCipherTest {
    private static final byte[] MESSAGE = "for the holder of the private key".getBytes(StandardCharsets.UTF_8);

    private static Provider provider;
    private static KeyPair rsa;

    @BeforeAll
    static void generate(@TempDir Path folder) throws Exception {
        provider = TestToken.in(folder).provider();
        TestToken.keyStore(provider);
        rsa = new ExercisePairs(provider).opaque("RSA");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RSA/ECB/PKCS1Padding",
                "RSA/ECB/OAEPPadding",
                "RSA/ECB/OAEPWithSHA-1AndMGF1Padding",
                "RSA/ECB/OAEPWithSHA-256AndMGF1Padding",
                "RSA/ECB/OAEPWithSHA-512AndMGF1Padding"
            })
    void the_token_decrypts_what_the_platform_encrypts(String transformation) throws Exception {
        Cipher software = Cipher.getInstance(transformation, "SunJCE");
        software.init(Cipher.ENCRYPT_MODE, rsa.getPublic());
        Cipher token = Cipher.getInstance(transformation, provider);
        token.init(Cipher.DECRYPT_MODE, rsa.getPrivate());
        assertArrayEquals(MESSAGE, token.doFinal(software.doFinal(MESSAGE)));
        Cipher named = Cipher.getInstance(transformation, provider);
        named.init(Cipher.ENCRYPT_MODE, rsa.getPublic());
        assertArrayEquals(MESSAGE, token.doFinal(named.doFinal(MESSAGE)));
    }

    @Test
    void oaep_takes_explicit_parameters() throws Exception {
        OAEPParameterSpec spec = new OAEPParameterSpec(
                "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, new PSource.PSpecified(new byte[] {1, 2}));
        Cipher software = Cipher.getInstance("RSA/ECB/OAEPPadding", "SunJCE");
        software.init(Cipher.ENCRYPT_MODE, rsa.getPublic(), spec);
        byte[] encrypted = software.doFinal(MESSAGE);
        Cipher token = Cipher.getInstance("RSA/ECB/OAEPPadding", provider);
        token.init(Cipher.DECRYPT_MODE, rsa.getPrivate(), spec);
        assertArrayEquals(MESSAGE, token.doFinal(encrypted));
        assertEquals(
                "SHA-256",
                token.getParameters().getParameterSpec(OAEPParameterSpec.class).getDigestAlgorithm());
        token.init(Cipher.DECRYPT_MODE, rsa.getPrivate());
        assertThrows(BadPaddingException.class, () -> token.doFinal(encrypted));
    }

    @Test
    void too_much_for_rsa_is_an_illegal_block_size() throws Exception {
        Cipher token = Cipher.getInstance("RSA/ECB/PKCS1Padding", provider);
        token.init(Cipher.ENCRYPT_MODE, rsa.getPublic());
        assertThrows(IllegalBlockSizeException.class, () -> token.doFinal(new byte[100_000]));
        token.init(Cipher.DECRYPT_MODE, rsa.getPrivate());
        assertThrows(IllegalBlockSizeException.class, () -> token.doFinal(MESSAGE));
    }
}
