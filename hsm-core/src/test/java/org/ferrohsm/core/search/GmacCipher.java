// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.nio.ByteBuffer;
import java.util.function.BiFunction;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;

/**
 * AES of any block, computed from MACs by GMAC alone (NIST SP 800-38D section 7.1): the MAC of nothing is the cipher of the first
 * counter block, and an IV that has not 12 bytes gives any such block.
 */
final class GmacCipher {
    private final BiFunction<MechanismCall, byte[], byte[]> signs;
    private final long[] inverse;

    /** @param signs makes the MAC of data by a call of CKM_AES_GMAC */
    GmacCipher(BiFunction<MechanismCall, byte[], byte[]> signs) {
        this.signs = signs;
        byte[] iv = new byte[12];
        // Of a block of zeros, GHASH is the block with the lengths times H.
        long[] difference = sum(words(mac(iv, new byte[0])), words(mac(iv, new byte[16])));
        long[] h = times(difference, inverse(new long[] {128, 0}));
        inverse = inverse(h);
    }

    byte[] encrypt(byte[] block) {
        long[] lengths = {0, 128};
        long[] iv = times(sum(times(words(block), inverse), lengths), inverse);
        return mac(bytes(iv), new byte[0]);
    }

    private byte[] mac(byte[] iv, byte[] data) {
        return signs.apply(new MechanismCall(Ckm.CKM_AES_GMAC, new GcmParameters(iv, new byte[0], 128)), data);
    }

    private static long[] words(byte[] block) {
        ByteBuffer buffer = ByteBuffer.wrap(block);
        return new long[] {buffer.getLong(), buffer.getLong()};
    }

    private static byte[] bytes(long[] words) {
        return ByteBuffer.allocate(16).putLong(words[0]).putLong(words[1]).array();
    }

    private static long[] sum(long[] a, long[] b) {
        return new long[] {a[0] ^ b[0], a[1] ^ b[1]};
    }

    /** In GF(2^128) with GCM's order of bits (section 6.3). */
    private static long[] times(long[] a, long[] b) {
        long[] product = new long[2];
        long high = b[0];
        long low = b[1];
        for (int i = 0; i < 128; i++) {
            if ((a[i / 64] >>> (63 - i % 64) & 1) == 1) {
                product[0] ^= high;
                product[1] ^= low;
            }
            boolean carries = (low & 1) == 1;
            low = low >>> 1 | high << 63;
            high = high >>> 1 ^ (carries ? 0xe1L << 56 : 0);
        }
        return product;
    }

    /** The power of 2^128 - 2. */
    private static long[] inverse(long[] a) {
        long[] result = {1L << 63, 0};
        long[] square = a;
        for (int i = 1; i < 128; i++) {
            square = times(square, square);
            result = times(result, square);
        }
        return result;
    }
}
