// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.primitive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.secret.UnicodeForms;

/**
 * A private key under a passphrase: EncryptedPrivateKeyInfo (RFC 5958) by PBES2 with PBKDF2, HMAC-SHA-256 and AES-256-CBC,
 * which OpenSSL reads and writes too.
 */
public final class EncryptedPkcs8 {
    private static final String ALGORITHM = "PBEWithHmacSHA256AndAES_256";

    /** 1.2.840.113549.1.5.13 (RFC 8018, id-PBES2). */
    private static final byte[] PBES2 = HexFormat.of().parseHex("06092a864886f70d01050d");

    private static final int ITERATIONS = 600_000;
    private static final int MAX_ITERATIONS = 10_000_000;
    private static final int KEY_BITS = 256;
    private static final int SALT = 16;
    private static final int IV = 16;

    private EncryptedPkcs8() {}

    /** {@code pkcs8}, which stays the caller's to wipe, under a passphrase. */
    public static byte[] seal(byte[] pkcs8, SecretBytes passphrase, SecureRandom random) {
        byte[] salt = new byte[SALT];
        byte[] iv = new byte[IV];
        random.nextBytes(salt);
        random.nextBytes(iv);
        PBEParameterSpec cost = new PBEParameterSpec(salt, ITERATIONS, new IvParameterSpec(iv));
        try (SecretBytes composed = UnicodeForms.composed(passphrase)) {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(ALGORITHM, provider());
            parameters.init(cost);
            // Java 17 reads an EncryptedPrivateKeyInfo of PBES2, but writes none.
            byte[] algorithm = Der.element(Der.SEQUENCE, PBES2, parameters.getEncoded());
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, composed, cost).doFinal(pkcs8);
            return Der.element(Der.SEQUENCE, algorithm, Der.element(Der.OCTET_STRING, encrypted));
        } catch (GeneralSecurityException | IOException e) {
            throw Fault.GENERAL_ERROR.because("the Java runtime could not encrypt a key with PBES2", e);
        }
    }

    /**
     * The private key, the caller's to wipe.
     *
     * @throws org.ferrohsm.core.fault.HsmException PIN_INCORRECT if the passphrase is another one; DATA_INVALID if this is
     *     no encrypted key
     */
    public static byte[] open(byte[] encrypted, SecretBytes passphrase) {
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
            AlgorithmParameters parameters = info.getAlgParameters();
            if (parameters == null || !parameters.toString().equals(ALGORITHM)) {
                throw Fault.DATA_INVALID.because(
                        "unsupported key encryption: expected PBES2 with PBKDF2-HMAC-SHA-256 and AES-256-CBC");
            }
            PBEParameterSpec cost = parameters.getParameterSpec(PBEParameterSpec.class);
            if (cost.getIterationCount() > MAX_ITERATIONS) {
                throw Fault.DATA_INVALID.because("the key's iteration count exceeds " + MAX_ITERATIONS);
            }
            return UnicodeForms.of(passphrase)
                    .first(form -> decrypt(info.getEncryptedData(), form, cost))
                    .orElseThrow(() -> Fault.PIN_INCORRECT.because("the passphrase is wrong"));
        } catch (IOException | GeneralSecurityException e) {
            throw Fault.DATA_INVALID.because("this is not an encrypted private key", e);
        }
    }

    private static Optional<byte[]> decrypt(byte[] encrypted, SecretBytes passphrase, PBEParameterSpec cost) {
        try {
            byte[] pkcs8 = cipher(Cipher.DECRYPT_MODE, passphrase, cost).doFinal(encrypted);
            if (isSequence(pkcs8)) {
                return Optional.of(pkcs8);
            }
            Arrays.fill(pkcs8, (byte) 0);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /** Whether it is one SEQUENCE of DER: after one in 256 wrong passphrases the padding is right all the same. */
    private static boolean isSequence(byte[] bytes) {
        if (bytes.length < 4 || bytes[0] != Der.SEQUENCE) {
            return false;
        }
        return switch (bytes[1] & 0xff) {
            case 0x81 -> (bytes[2] & 0xff) == bytes.length - 3;
            case 0x82 -> ((bytes[2] & 0xff) << 8 | (bytes[3] & 0xff)) == bytes.length - 4;
            default -> bytes[1] == bytes.length - 2;
        };
    }

    private static Cipher cipher(int mode, SecretBytes passphrase, PBEParameterSpec cost)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", provider());
        cipher.init(mode, key(passphrase, cost), cost.getParameterSpec());
        return cipher;
    }

    private static SecretKey key(SecretBytes passphrase, PBEParameterSpec cost) {
        return passphrase.use(bytes -> {
            CharBuffer characters = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes));
            char[] typed = new char[characters.remaining()];
            characters.get(typed);
            PBEKeySpec spec = new PBEKeySpec(typed, cost.getSalt(), cost.getIterationCount(), KEY_BITS);
            try {
                byte[] derived = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256", provider())
                        .generateSecret(spec)
                        .getEncoded();
                return new RawKey(derived, "AES");
            } catch (GeneralSecurityException e) {
                throw Fault.GENERAL_ERROR.because("the Java runtime has no PBKDF2", e);
            } finally {
                spec.clearPassword();
                Arrays.fill(typed, '\0');
                Arrays.fill(characters.array(), '\0');
            }
        });
    }

    private static Provider provider() {
        Provider provider = Security.getProvider("SunJCE");
        if (provider == null) {
            throw Fault.GENERAL_ERROR.because("this Java runtime has no provider SunJCE");
        }
        return provider;
    }
}
