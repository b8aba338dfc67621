// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The audit records that one user may still cause: a token bucket that holds a day's worth and refills evenly. */
final class RecordBudget {
    private static final long DAY = TimeUnit.DAYS.toNanos(1);

    private final long nanosPerRecord;
    private final LongSupplier nanoTime;
    /** When the bucket will be full again. */
    private final AtomicLong fullAt;

    RecordBudget(int perDay, LongSupplier nanoTime) {
        this.nanosPerRecord = DAY / perDay;
        this.nanoTime = nanoTime;
        this.fullAt = new AtomicLong(nanoTime.getAsLong());
    }

    /** Always succeeds: what has happened must be recorded. */
    void spend() {
        long now = nanoTime.getAsLong();
        fullAt.updateAndGet(at -> now + Math.max(0, at - now) + nanosPerRecord);
    }

    boolean isSpent() {
        return fullAt.get() - nanoTime.getAsLong() > DAY - nanosPerRecord;
    }
}
