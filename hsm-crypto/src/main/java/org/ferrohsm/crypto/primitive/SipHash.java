// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.primitive;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.ferrohsm.core.secret.SecretBytes;

/**
 * SipHash-2-4 (Aumasson and Bernstein, 2012): 64 bits that tell messages apart for whoever has the key, and tell others nothing.
 * Our own, because it runs at every encryption: Bouncy Castle's makes objects each time, and the JDK has none.
 */
public final class SipHash {
    private static final int WHOLE = 0xFF;

    private final long key0;
    private final long key1;

    private SipHash(byte[] key) {
        ByteBuffer words = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN);
        key0 = words.getLong();
        key1 = words.getLong();
    }

    /** Under a key of 16 bytes. */
    static SipHash keyed(byte[] key) {
        return new SipHash(key);
    }

    /** Under a key that follows from {@code value}, which nobody can find out by it without {@code secret}. */
    public static SipHash of(SecretBytes secret, SecretBytes value) {
        byte[] key = value.use(bytes -> HmacSha256.of(secret, bytes));
        try {
            return new SipHash(key);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /** The hash of a message. */
    public long of(byte[] message) {
        return of(message, WHOLE);
    }

    /** The hash of a message of whose last byte only the bits of {@code lastMask} count. */
    public long of(byte[] message, int lastMask) {
        long v0 = key0 ^ 0x736f6d6570736575L;
        long v1 = key1 ^ 0x646f72616e646f6dL;
        long v2 = key0 ^ 0x6c7967656e657261L;
        long v3 = key1 ^ 0x7465646279746573L;
        int words = message.length / Long.BYTES;
        // Two rounds for each word, the last of which has the length, and four more at the end.
        for (int i = 0; i <= words + 2; i++) {
            long word = i <= words ? word(message, i * Long.BYTES, lastMask) : 0;
            if (i == words) {
                word |= (long) message.length << 56;
            } else if (i == words + 1) {
                v2 ^= 0xFF;
            }
            v3 ^= word;
            for (int round = 0; round < 2; round++) {
                v0 += v1;
                v2 += v3;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 = Long.rotateLeft(v0, 32);
                v2 += v1;
                v0 += v3;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= word;
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }

    /** Eight bytes from {@code from} on, the first the lowest, with zeros where the message ends. */
    private static long word(byte[] message, int from, int lastMask) {
        long word = 0;
        for (int i = Math.min(from + Long.BYTES, message.length) - 1; i >= from; i--) {
            word = (word << Byte.SIZE) | (message[i] & (i == message.length - 1 ? lastMask : WHOLE));
        }
        return word;
    }
}
