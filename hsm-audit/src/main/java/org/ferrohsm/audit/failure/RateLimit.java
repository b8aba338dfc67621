// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Allows a number of log lines in each period. A period begins with its first line. */
public final class RateLimit {
    private final int most;
    private final long periodNanos;
    private final LongSupplier nanos;
    private long began;
    private int used;

    public RateLimit(int most, Duration period, LongSupplier nanos) {
        this.most = most;
        this.periodNanos = period.toNanos();
        this.nanos = nanos;
    }

    /** Counts a line and returns true, unless the period has had all its lines. */
    public synchronized boolean tryAcquire() {
        long now = nanos.getAsLong();
        if (used == 0 || now - began >= periodNanos) {
            began = now;
            used = 0;
        }
        if (used == most) {
            return false;
        }
        used++;
        return true;
    }
}
