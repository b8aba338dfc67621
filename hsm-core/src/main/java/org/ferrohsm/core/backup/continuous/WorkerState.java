// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.time.Duration;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;

/**
 * Whether a {@link PlaceWorker} is running a task, and how long it pauses after a failure.
 *
 * @param failure the failure of the last task that ended, if it failed. It stays set during a retry
 * @param beganInFlush whether the last task began while a flush was waiting
 */
record WorkerState(boolean isRunning, Optional<Failure> failure, boolean beganInFlush) {
    static final WorkerState NEW = new WorkerState(false, Optional.empty(), false);

    private static final long LONGEST_PLACE_PAUSE_SECONDS = 5;
    private static final long LONGEST_PAUSE_SECONDS = 60;

    /**
     * The failure of a task, and the pause before the next attempt.
     *
     * @param nanos the monotonic time of the failure
     */
    record Failure(Fault fault, String text, long nanos, long pauseSeconds) {}

    WorkerState started(boolean isFlushing) {
        return new WorkerState(true, failure, isFlushing);
    }

    WorkerState idle() {
        return new WorkerState(false, Optional.empty(), beganInFlush);
    }

    /**
     * Returns the state after a failure. The first pause lasts one second. It grows by a second if the backup place
     * failed, because such a retry is cheap, and doubles after other failures. Both have an upper limit.
     */
    WorkerState failed(Fault fault, String text, boolean isOfPlace, long nanos) {
        long pause = failure.map(last -> isOfPlace
                        ? Math.min(last.pauseSeconds + 1, LONGEST_PLACE_PAUSE_SECONDS)
                        : Math.min(2 * last.pauseSeconds, LONGEST_PAUSE_SECONDS))
                .orElse(1L);
        return new WorkerState(false, Optional.of(new Failure(fault, text, nanos, pause)), beganInFlush);
    }

    /** Whether the last failure still prevents a new attempt. A flush gets one attempt, however long the pause is. */
    boolean isPaused(boolean isFlushing, long nanos) {
        return failure.filter(last -> isFlushing
                        ? beganInFlush
                        : nanos - last.nanos
                                < Duration.ofSeconds(last.pauseSeconds).toNanos())
                .isPresent();
    }
}
