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
 * The data that a key signs, encrypts or decrypts, as far as policy modules can know it.
 *
 * @param start its first 64 KiB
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
     * Whether it has the size of a symmetric key and is not text. Then it probably stands for data that is encrypted elsewhere. Of
     * random keys, fewer than one in 100,000 of the shortest are text, and one in ten billion of those with 32 bytes.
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

    /** Reads what {@link #encode} has written, and the token has sealed since. */
    public static Message decode(byte[] bytes) {
        return new Message(
                Arrays.copyOf(bytes, DIGEST),
                ByteBuffer.wrap(bytes).getLong(DIGEST),
                Arrays.copyOfRange(bytes, DIGEST + Long.BYTES, bytes.length));
    }

    /** Collects a message of any length. */
    public static final class Parts {
        private final MessageDigest digest = HostJce.sha256();
        private final ByteArrayOutputStream start = new ByteArrayOutputStream();
        private long length;

        public void add(byte[] part) {
            digest.update(part);
            start.write(part, 0, Math.min(part.length, Limits.DATA_BYTES - start.size()));
            length += part.length;
        }

        /** How many bytes it keeps in memory. */
        public int held() {
            return start.size();
        }

        /** To be called once. */
        public Message joined() {
            return new Message(digest.digest(), length, start.toByteArray());
        }
    }
}
