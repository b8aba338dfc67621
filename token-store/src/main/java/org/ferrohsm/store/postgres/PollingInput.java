// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Polls briefly for a server's answer before it blocks. In a virtual machine, putting a core to sleep and waking it again takes
 * longer than a nearby server needs for a query. Where answers keep coming later, it only polls now and then.
 */
final class PollingInput extends FilterInputStream {
    static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    /** After this many late answers in a row, the next {@link #PAUSE} reads block at once. */
    static final int MISSES = 4;

    static final int PAUSE = 128;

    private final LongSupplier nanos;
    private int misses;
    private int pauseLeft;

    PollingInput(InputStream in, LongSupplier nanos) {
        super(in);
        this.nanos = nanos;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (pauseLeft > 0) {
            pauseLeft--;
        } else {
            misses = arrivesSoon() ? 0 : Math.min(MISSES, misses + 1);
            pauseLeft = misses == MISSES ? PAUSE : 0;
        }
        return in.read(bytes, offset, length);
    }

    private boolean arrivesSoon() throws IOException {
        long start = nanos.getAsLong();
        while (in.available() == 0) {
            if (nanos.getAsLong() - start >= POLL_NANOS) {
                return false;
            }
            // Yielding would cost a whole time slice on a busy machine.
            Thread.onSpinWait();
        }
        return true;
    }
}
