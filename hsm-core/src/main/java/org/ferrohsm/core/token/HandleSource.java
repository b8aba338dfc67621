// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.ferrohsm.core.fault.Fault;

/**
 * A source of handles that never repeat, and reveal neither their order nor their number: a counter under a bijection that differs
 * for each application. Handles are positive and below 2^47, so that they fit every caller's integer type.
 */
public final class HandleSource {
    private static final int HALF_BITS = 23;
    private static final long HALF = (1L << HALF_BITS) - 1;
    private static final int ROUNDS = 4;

    private final AtomicLong counter = new AtomicLong();
    private final long[] keys;

    public HandleSource(SecureRandom random) {
        keys = random.longs(ROUNDS).toArray();
    }

    /** Goes on after the first {@code count} handles of the sequence that {@code name} stands for, on whichever node. */
    public HandleSource(String name, long count) {
        if (count >>> (2 * HALF_BITS - 1) != 0) {
            throw Fault.ARGUMENTS_BAD.because("the application has used up its handles: restart the program");
        }
        keys = LongStream.range(0, ROUNDS)
                .map(round -> (round + name).hashCode())
                .toArray();
        counter.set(count);
    }

    /** How many handles it has given. */
    public long count() {
        return counter.get();
    }

    /** Whether a handle is in the range of those that sources give. */
    public static boolean mayGive(long handle) {
        return handle >>> (2 * HALF_BITS) == 1;
    }

    /** A handle that this source has not given before. */
    public long next() {
        long value = counter.incrementAndGet();
        long left = (value >>> HALF_BITS) & HALF;
        long right = value & HALF;
        for (long key : keys) {
            long mixed = (right ^ key) * 0x9E3779B97F4A7C15L;
            long swapped = left ^ ((mixed >>> 40) & HALF);
            left = right;
            right = swapped;
        }
        return (1L << (2 * HALF_BITS)) | (left << HALF_BITS) | right;
    }
}
