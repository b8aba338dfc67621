// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.time.Clock;
import java.util.function.LongSupplier;

/**
 * The time by which governance decides, which a step of the clock neither stops nor turns back. It is at least the latest recorded
 * time, plus what the machine's monotonic clock has counted since.
 *
 * @param clock wall time
 * @param nanos monotonic time in nanoseconds, one count for all processes of a boot
 * @param boot names the machine's boot
 */
public record GovernanceTime(Clock clock, LongSupplier nanos, String boot) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * A moment on record.
     *
     * @param millis since 1970-01-01T00:00Z
     * @param nanos of the boot's count, 0 or more
     * @param boot which boot's
     */
    public record Mark(long millis, long nanos, String boot) {
        static final Mark NEVER = new Mark(0, 0, "-");

        /** Milliseconds from an earlier moment to this one, to which no step of the clock within a boot has added any. */
        public long since(Mark earlier) {
            return boot.equals(earlier.boot)
                    ? Math.max(0, nanos - earlier.nanos) / NANOS_PER_MILLI
                    : millis - earlier.millis;
        }

        /** A copy with the same count of its boot, and a time of day that is {@code latest} at most. */
        public Mark notAfter(long latest) {
            return new Mark(Math.min(millis, latest), nanos, boot);
        }
    }

    /** The present, which is never before {@code last}. */
    public Mark now(Mark last) {
        long counted = Math.max(0, nanos.getAsLong());
        long passed = boot.equals(last.boot) ? Math.max(0, counted - last.nanos) / NANOS_PER_MILLI : 0;
        return new Mark(Math.max(clock.millis(), last.millis + passed), counted, boot);
    }
}
