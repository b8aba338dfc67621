// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** The world's time, which passes only when the simulator says so, and a clock that can be wrong. */
final class Time extends Clock {
    /** The command dates certificates by the real clock, so the world begins soon after it, at a fixed time of day. */
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(34));

    private volatile Duration passed = Duration.ofSeconds(1);
    private volatile Duration error = Duration.ZERO;
    private boolean hasJumped;

    synchronized void pass(Duration much) {
        passed = passed.plus(much);
    }

    /** From now on, the clock is so far ahead. */
    void setError(Duration ahead) {
        error = ahead;
        hasJumped |= !ahead.isZero();
    }

    Duration error() {
        return error;
    }

    boolean hasJumped() {
        return hasJumped;
    }

    Instant trueTime() {
        return start.plus(passed);
    }

    long nanos() {
        return passed.toNanos();
    }

    @Override
    public Instant instant() {
        return trueTime().plus(error);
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
