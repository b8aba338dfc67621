// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.ferrohsm.core.fixture.SteppedTime;

/** The world's time, which passes only when the simulator says so, and a clock that can be wrong. */
final class Time {
    final SteppedTime clock = new SteppedTime();

    private volatile Duration error = Duration.ZERO;
    private boolean hasJumped;

    /** The command dates certificates by the real clock, so the world begins soon after it, at a fixed time of day. */
    Time() {
        clock.steps(Duration.between(
                clock.instant(), Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(34))));
        pass(Duration.ofSeconds(1));
    }

    void pass(Duration much) {
        clock.passes(much);
    }

    /** From now on, the clock is so far ahead. */
    void setError(Duration ahead) {
        clock.steps(ahead.minus(error));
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
        return clock.instant().minus(error);
    }
}
