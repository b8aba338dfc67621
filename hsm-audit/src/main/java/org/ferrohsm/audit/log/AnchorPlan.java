// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides what an {@link AnchorSender} does in one step. It is a function of its components, without threads or I/O.
 *
 * @param pending how many checkpoints are in the spool
 * @param lastTry when a delivery last failed in any process, by the clock; empty if one has succeeded since
 * @param nextComparison when the anchor is compared even if there is nothing to send, in monotonic time
 * @param millis the clock's time, which can jump in both directions
 * @param nanos the monotonic time
 */
record AnchorPlan(State state, long pending, Optional<Long> lastTry, long nextComparison, long millis, long nanos) {
    /** A round starts no further checkpoint after it has been sending for this long. */
    private static final Duration SENDING_LIMIT = Duration.ofSeconds(60);

    private static final long RETRY_MILLIS = 15_000;

    /** Where a sender is. A round leads from {@link Resting} through {@link Comparing} and {@link Sending}, and back. */
    sealed interface State {}

    /** @param problem what has ended the last round; empty if it has succeeded */
    record Resting(Optional<String> problem) implements State {
        static final Resting WELL = new Resting(Optional.empty());
    }

    record Comparing() implements State {}

    /** @param comparison empty if the anchor was not asked for its checkpoints, or did not answer */
    record Sending(long sinceNanos, Optional<Comparison> comparison) implements State {}

    /**
     * What a round has found before it began to send.
     *
     * @param kept the size of the newest checkpoint that the anchor was known to have
     * @param matched the size of its largest checkpoint that matches the log; empty if it does not hand out what it has
     */
    record Comparison(long kept, OptionalLong matched) {
        /** Whether the anchor agrees with the log. A new one has nothing to compare, and agrees once it has taken a checkpoint. */
        boolean agrees(long keptNow, boolean checksConsistency) {
            boolean isNew = matched.isPresent() && kept == 0;
            return matched.orElse(0) > 0 || (keptNow > kept && (isNew || checksConsistency));
        }
    }

    AnchorAction action() {
        if (state instanceof Comparing) {
            return AnchorAction.COMPARE;
        }
        if (state instanceof Sending sending) {
            if (pending > 0 && nanos - sending.sinceNanos < SENDING_LIMIT.toNanos()) {
                return AnchorAction.SEND_CHECKPOINT;
            }
            return sending.comparison.isPresent() ? AnchorAction.RECORD_COMPARISON : AnchorAction.END_ROUND;
        }
        if (pending <= 0 && nanos - nextComparison < 0) {
            return AnchorAction.IDLE;
        }
        // Another process's failure is only a row of the store, so it does not put a comparison off for long.
        boolean isOverdue =
                nanos - nextComparison >= Duration.ofMillis(RETRY_MILLIS).toNanos();
        return !isOverdue
                        && lastTry.filter(tried -> Math.abs(millis - tried) < RETRY_MILLIS)
                                .isPresent()
                ? AnchorAction.BACK_OFF
                : AnchorAction.BEGIN_ROUND;
    }
}
