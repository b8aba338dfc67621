// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.fault.Fault;

/**
 * Data of any length, encrypted under a key of its own that a key of a token protects (docs/spec/file.md). Each segment is
 * checked before any of it is written, and a missing end is noticed.
 */
public final class EncryptedFile {
    private static final String BEGINNING = "ferrohsm-file 1 ";
    private static final int LONGEST_LINE = 64;
    private static final int SEGMENT = 1 << 16;
    private static final int TAG = 16;
    private static final int IV = 12;
    private static final int KEY = 32;

    private EncryptedFile() {}

    /**
     * Encrypts.
     *
     * @param method how the file's key is protected, a word
     * @param protect does that
     */
    public static void encrypt(
            InputStream in, OutputStream out, String method, UnaryOperator<byte[]> protect, SecureRandom random)
            throws IOException {
        byte[] key = new byte[KEY];
        random.nextBytes(key);
        try {
            byte[] header = header(method, protect.apply(key));
            out.write(header);
            segments(Cipher.ENCRYPT_MODE, key, header, SEGMENT, in, out);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** The beginning of an encrypted file. */
    public record Header(String method, byte[] protectedKey, byte[] bytes) {}

    /**
     * Reads the beginning.
     *
     * @throws org.ferrohsm.core.fault.HsmException ENCRYPTED_DATA_INVALID if it is no such file
     */
    public static Header header(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() > LONGEST_LINE) {
                throw noFile();
            }
            line.write(next);
        }
        String text = line.toString(StandardCharsets.ISO_8859_1);
        if (!text.startsWith(BEGINNING)) {
            throw noFile();
        }
        int length = in.read() << Byte.SIZE | in.read();
        byte[] key = length < 0 ? new byte[0] : in.readNBytes(length);
        if (key.length != length) {
            throw noFile();
        }
        String method = text.substring(BEGINNING.length());
        return new Header(method, key, header(method, key));
    }

    /** Decrypts everything after the header. */
    public static void decrypt(Header header, InputStream in, OutputStream out, UnaryOperator<byte[]> open)
            throws IOException {
        byte[] key = open.apply(header.protectedKey());
        try {
            segments(Cipher.DECRYPT_MODE, key, header.bytes(), SEGMENT + TAG, in, out);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private static byte[] header(String method, byte[] protectedKey) {
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(header)) {
            out.writeBytes(BEGINNING + method + "\n");
            out.writeShort(protectedKey.length);
            out.write(protectedKey);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return header.toByteArray();
    }

    private static void segments(int mode, byte[] key, byte[] header, int size, InputStream in, OutputStream out)
            throws IOException {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            SecretKeySpec secret = new SecretKeySpec(key, "AES");
            byte[] segment = in.readNBytes(size);
            for (long number = 0; ; number++) {
                byte[] next = segment.length < size ? new byte[0] : in.readNBytes(size);
                boolean isLast = next.length == 0;
                cipher.init(mode, secret, new GCMParameterSpec(TAG * Byte.SIZE, iv(number, isLast)));
                cipher.updateAAD(header);
                out.write(cipher.doFinal(segment));
                if (isLast) {
                    return;
                }
                segment = next;
            }
        } catch (AEADBadTagException e) {
            throw Fault.ENCRYPTED_DATA_INVALID.because("the data is damaged, or its end is missing", e);
        } catch (GeneralSecurityException e) {
            throw Fault.GENERAL_ERROR.because("the Java runtime could not use AES-GCM", e);
        }
    }

    /** Each number serves once, since each file has a new key. */
    private static byte[] iv(long number, boolean isLast) {
        return ByteBuffer.allocate(IV).putInt(isLast ? 1 : 0).putLong(number).array();
    }

    private static RuntimeException noFile() {
        return Fault.ENCRYPTED_DATA_INVALID.because("this file was not written by `ferrohsm key encrypt`");
    }
}
