// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.primitive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Arrays;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Test;

class SipHashTest {
    private static final byte[] COUNTING = new byte[64];

    static {
        for (int i = 0; i < COUNTING.length; i++) {
            COUNTING[i] = (byte) i;
        }
    }

    private final SipHash hash = SipHash.keyed(Arrays.copyOf(COUNTING, 16));

    /** The example of the paper's appendix A, and the first, ninth and last of its authors' vectors. */
    @Test
    void it_gives_the_hashes_of_its_authors() {
        assertEquals(0xa129ca6149be45e5L, hash.of(Arrays.copyOf(COUNTING, 15)));
        assertEquals(0x726fdb47dd0e0e31L, hash.of(new byte[0]));
        assertEquals(0x93f5f5799a932462L, hash.of(Arrays.copyOf(COUNTING, 8)));
        assertEquals(0x958a324ceb064572L, hash.of(Arrays.copyOf(COUNTING, 63)));
    }

    @Test
    void bits_of_the_last_byte_that_do_not_count_change_nothing_and_others_do() {
        for (int length : new int[] {1, 7, 8, 9, 12, 16}) {
            byte[] message = Arrays.copyOf(COUNTING, length);
            message[length - 1] = (byte) 0xA0;
            long first = hash.of(message);
            message[length - 1] = (byte) 0xAF;
            assertEquals(first, hash.of(message, 0xF0));
            assertNotEquals(first, hash.of(message));
            message[length - 1] = (byte) 0xB0;
            assertNotEquals(first, hash.of(message, 0xF0));
        }
    }

    @Test
    void equal_values_have_one_hash_under_one_secret_and_another_under_another() {
        SecretBytes one = SecretBytes.copyOf(Arrays.copyOf(COUNTING, 32));
        SecretBytes other = SecretBytes.copyOf(new byte[32]);
        long hashed = SipHash.of(one, SecretBytes.copyOf(COUNTING)).of(COUNTING);
        assertEquals(hashed, SipHash.of(one, SecretBytes.copyOf(COUNTING)).of(COUNTING));
        assertNotEquals(hashed, SipHash.of(other, SecretBytes.copyOf(COUNTING)).of(COUNTING));
        assertNotEquals(
                hashed,
                SipHash.of(one, SecretBytes.copyOf(Arrays.copyOf(COUNTING, 16))).of(COUNTING));
    }
}
