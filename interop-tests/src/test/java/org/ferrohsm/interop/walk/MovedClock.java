// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A machine's time, which runs on by itself. A test lets more of it pass, or makes the clock wrong. */
public final class MovedClock extends Clock {
    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong error = new AtomicLong();

    /** Lets time pass, for the clock and the machine's own count alike. */
    public void pass(Duration time) {
        passed.addAndGet(time.toMillis());
    }

    /** From now on, the clock is so far ahead of the true time. */
    public void setError(Duration ahead) {
        error.set(ahead.toMillis());
    }

    public Instant trueTime() {
        return Instant.now().plusMillis(passed.get());
    }

    /** The machine's monotonic count. */
    public long nanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(passed.get());
    }

    @Override
    public Instant instant() {
        return trueTime().plusMillis(error.get());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }
}
