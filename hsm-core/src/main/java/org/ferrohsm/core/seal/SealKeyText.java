// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HmacSha256;

/**
 * The text of a seal key file: {@code ferrohsm-seal-key-v1:}, base64 of the key's 32 bytes and an 8-byte checksum, and a
 * newline. The checksum is a truncated HMAC-SHA256 of that prefix under the key.
 */
final class SealKeyText {
    /** Length in bytes, newline included. */
    static final int LENGTH = 78;

    private static final byte[] HEADER = "ferrohsm-seal-key-v1:".getBytes(StandardCharsets.US_ASCII);
    private static final int CHECKSUM_LENGTH = 8;

    private SealKeyText() {}

    /** The text for {@code key}; the caller wipes it. */
    static byte[] format(SecretBytes key) {
        return key.use(bytes -> {
            byte[] body = Arrays.copyOf(bytes, SealKey.LENGTH + CHECKSUM_LENGTH);
            System.arraycopy(HmacSha256.of(key, HEADER), 0, body, SealKey.LENGTH, CHECKSUM_LENGTH);
            byte[] encoded = Base64.getEncoder().encode(body);
            byte[] text = Arrays.copyOf(HEADER, LENGTH);
            System.arraycopy(encoded, 0, text, HEADER.length, encoded.length);
            text[LENGTH - 1] = '\n';
            Arrays.fill(body, (byte) 0);
            Arrays.fill(encoded, (byte) 0);
            return text;
        });
    }

    /**
     * The key in {@code text}; white space around it and a byte-order mark do not matter.
     *
     * @throws HsmException GENERAL_ERROR if this is no seal key, or a damaged one
     */
    static SecretBytes parse(byte[] text, Path file) {
        int begin = 0;
        int end = text.length;
        // The bytes of a byte-order mark are negative.
        while (begin < end && text[begin] <= ' ') {
            begin++;
        }
        while (end > begin && text[end - 1] <= ' ') {
            end--;
        }
        int length = end - begin;
        if (length < HEADER.length || !Arrays.equals(text, begin, begin + HEADER.length, HEADER, 0, HEADER.length)) {
            throw Fault.GENERAL_ERROR.because(
                    file + " is not a FerroHSM seal key (it does not begin with ferrohsm-seal-key-v1:): check"
                            + " seal.key.file, and that the file is not saved as UTF-16");
        }
        if (length != LENGTH - 1) {
            throw damaged(file);
        }
        byte[] encoded = Arrays.copyOfRange(text, begin + HEADER.length, end);
        byte[] body = new byte[0];
        try {
            body = Base64.getDecoder().decode(encoded);
            // The last character has bits to spare, which the decoder overlooks.
            byte[] canonical = Base64.getEncoder().encode(body);
            boolean same = Arrays.equals(canonical, encoded);
            Arrays.fill(canonical, (byte) 0);
            if (!same) {
                throw damaged(file);
            }
            SecretBytes key = SecretBytes.adopt(Arrays.copyOf(body, SealKey.LENGTH));
            byte[] expected = HmacSha256.of(key, HEADER);
            if (!Arrays.equals(body, SealKey.LENGTH, body.length, expected, 0, CHECKSUM_LENGTH)) {
                key.close();
                throw damaged(file);
            }
            return key;
        } catch (IllegalArgumentException e) {
            throw damaged(file);
        } finally {
            Arrays.fill(encoded, (byte) 0);
            Arrays.fill(body, (byte) 0);
        }
    }

    /** Whether a text is meant as a seal key, and not as a passphrase or as shares. */
    static boolean resembles(SecretBytes text) {
        return text.use(bytes ->
                bytes.length >= HEADER.length && Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length));
    }

    private static HsmException damaged(Path file) {
        return Fault.GENERAL_ERROR.because("the seal key " + file + " is damaged: restore it from your backup");
    }
}
