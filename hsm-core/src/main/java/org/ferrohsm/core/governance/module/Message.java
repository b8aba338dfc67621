// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Set;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.sandbox.Limits;

/**
 * The data that a key signs, encrypts or decrypts, reduced to what a policy module can be shown.
 *
 * @param start the first 64 KiB of the data
 */
public record Message(byte[] sha256, long length, byte[] start) {
    private static final int DIGEST = 32;
    private static final Set<Long> KEY_LENGTHS = Set.of(16L, 24L, 32L, 48L, 64L);
    private static final char NOT_UTF_8 = '\ufffd';

    public static Message of(byte[] whole) {
        Parts parts = new Parts();
        parts.add(whole);
        return parts.joined();
    }

    /**
     * Whether the message has the size of a symmetric key and is not text. Such a message is probably a data key, and
     * the real data is encrypted elsewhere. A random key is rarely mistaken for text: fewer than one in 100,000 with 16
     * bytes, and one in ten billion with 32 bytes.
     */
    public boolean looksLikeKey() {
        return KEY_LENGTHS.contains(length)
                && new String(start, StandardCharsets.UTF_8)
                        .chars()
                        .anyMatch(c -> c == NOT_UTF_8 || (Character.isISOControl(c) && !Character.isWhitespace(c)));
    }

    public byte[] encode() {
        return ByteBuffer.allocate(DIGEST + Long.BYTES + start.length)
                .put(sha256)
                .putLong(length)
                .put(start)
                .array();
    }

    /** Parses the output of {@link #encode}. It does not validate the bytes, because the token has kept them sealed. */
    public static Message decode(byte[] bytes) {
        return new Message(
                Arrays.copyOf(bytes, DIGEST),
                ByteBuffer.wrap(bytes).getLong(DIGEST),
                Arrays.copyOfRange(bytes, DIGEST + Long.BYTES, bytes.length));
    }

    /** Collects a message of any length, part by part. */
    public static final class Parts {
        private final MessageDigest digest = HostJce.sha256();
        private final ByteArrayOutputStream start = new ByteArrayOutputStream();
        private long length;

        public void add(byte[] part) {
            digest.update(part);
            start.write(part, 0, Math.min(part.length, Limits.DATA_BYTES - start.size()));
            length += part.length;
        }

        /** Returns how many bytes of the message are buffered in memory. */
        public int held() {
            return start.size();
        }

        /** Returns the whole message. Call it only once. */
        public Message joined() {
            return new Message(digest.digest(), length, start.toByteArray());
        }
    }
}
