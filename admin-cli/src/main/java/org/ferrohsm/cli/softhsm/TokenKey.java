// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HostJce;

/** The AES key that encrypts the private objects of a SoftHSM2 token. */
final class TokenKey implements AutoCloseable {
    private static final int SALT = 8;
    private static final int BLOCK = 16;
    private static final int KEY = 32;
    private static final int MIN_ITERATIONS = 1500;
    private static final String MAGIC = "RJR";

    private final SecretBytes key;

    private TokenKey(SecretBytes key) {
        this.key = key;
    }

    /** Opens {@code salt || IV || AES-CBC(magic || key)}; empty if the PIN is wrong. */
    static Optional<TokenKey> open(byte[] blob, SecretBytes pin) {
        if (blob.length < SALT) {
            return Optional.empty();
        }
        try (TokenKey derived = new TokenKey(pin.use(bytes -> derive(Arrays.copyOf(blob, SALT), bytes)));
                SecretBytes plain = SecretBytes.adopt(derived.decrypt(Arrays.copyOfRange(blob, SALT, blob.length))
                        .orElse(new byte[0]))) {
            return plain.length() == MAGIC.length() + KEY ? plain.after(MAGIC).map(TokenKey::new) : Optional.empty();
        }
    }

    private static SecretBytes derive(byte[] salt, byte[] pin) {
        MessageDigest sha256 = HostJce.sha256();
        sha256.update(salt);
        byte[] hash = sha256.digest(pin);
        for (int i = 1; i < MIN_ITERATIONS + Byte.toUnsignedInt(salt[SALT - 1]); i++) {
            sha256.update(hash);
            Arrays.fill(hash, (byte) 0);
            hash = sha256.digest();
        }
        return SecretBytes.adopt(hash);
    }

    /** Decrypts {@code IV || AES-CBC(value)}; empty if its length or padding is wrong. */
    Optional<byte[]> decrypt(byte[] encrypted) {
        if (encrypted.length < 2 * BLOCK) {
            return Optional.empty();
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            SecretKeySpec secret = key.use(bytes -> new SecretKeySpec(bytes, "AES"));
            cipher.init(Cipher.DECRYPT_MODE, secret, new IvParameterSpec(encrypted, 0, BLOCK));
            return Optional.of(cipher.doFinal(encrypted, BLOCK, encrypted.length - BLOCK));
        } catch (BadPaddingException | IllegalBlockSizeException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw Fault.GENERAL_ERROR.because("the Java runtime could not use AES-CBC", e);
        }
    }

    @Override
    public void close() {
        key.close();
    }
}
