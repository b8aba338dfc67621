// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.time.Duration;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;

/**
 * Whether a {@link PlaceWorker} is running, and how long it pauses after a failure.
 *
 * @param failure of the last work that has ended. It stays while that work is tried again
 * @param beganInFlush whether the last work began while a flush was waiting
 */
record WorkerState(boolean isRunning, Optional<Failure> failure, boolean beganInFlush) {
    static final WorkerState NEW = new WorkerState(false, Optional.empty(), false);

    private static final long LONGEST_PLACE_PAUSE_SECONDS = 5;
    private static final long LONGEST_PAUSE_SECONDS = 60;

    /** @param nanos when the work failed */
    record Failure(Fault fault, String text, long nanos, long pauseSeconds) {}

    WorkerState started(boolean isFlushing) {
        return new WorkerState(true, failure, isFlushing);
    }

    WorkerState idle() {
        return new WorkerState(false, Optional.empty(), beganInFlush);
    }

    /** Lengthens the pause: by a second if the place has failed, which is cheap to ask again, and otherwise to twice its length. */
    WorkerState failed(Fault fault, String text, boolean isOfPlace, long nanos) {
        long pause = failure.map(last -> isOfPlace
                        ? Math.min(last.pauseSeconds + 1, LONGEST_PLACE_PAUSE_SECONDS)
                        : Math.min(2 * last.pauseSeconds, LONGEST_PAUSE_SECONDS))
                .orElse(1L);
        return new WorkerState(false, Optional.of(new Failure(fault, text, nanos, pause)), beganInFlush);
    }

    /** Whether a failure still keeps work from beginning. A flush gets one attempt, however long the pause is. */
    boolean isPaused(boolean isFlushing, long nanos) {
        return failure.filter(last -> isFlushing
                        ? beganInFlush
                        : nanos - last.nanos
                                < Duration.ofSeconds(last.pauseSeconds).toNanos())
                .isPresent();
    }
}
