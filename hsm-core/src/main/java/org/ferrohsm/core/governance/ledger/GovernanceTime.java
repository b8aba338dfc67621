// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.time.Clock;
import java.util.function.LongSupplier;

/**
 * The clock for governance decisions, which neither stops nor goes back if the system clock is set back. Its time is
 * the later of the system clock and the last recorded time plus what the machine's monotonic clock has counted since.
 *
 * @param clock the system's wall clock
 * @param nanos the monotonic time in nanoseconds, which all processes on the machine share until it reboots
 * @param boot identifies the machine's current boot
 */
public record GovernanceTime(Clock clock, LongSupplier nanos, String boot) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * A recorded moment, with both its time of day and its monotonic time.
     *
     * @param millis the time in milliseconds since 1970-01-01T00:00Z
     * @param nanos the reading of the monotonic clock, 0 or more
     * @param boot identifies the boot to which {@code nanos} belongs
     */
    public record Mark(long millis, long nanos, String boot) {
        static final Mark NEVER = new Mark(0, 0, "-");

        /**
         * Returns the milliseconds from an earlier moment to this one. Within one boot it uses the monotonic clock, so
         * setting the system clock has no effect.
         */
        public long since(Mark earlier) {
            return boot.equals(earlier.boot)
                    ? Math.max(0, nanos - earlier.nanos) / NANOS_PER_MILLI
                    : millis - earlier.millis;
        }

        /** Returns a copy whose time of day is at most {@code latest}, with the monotonic time unchanged. */
        public Mark notAfter(long latest) {
            return new Mark(Math.min(millis, latest), nanos, boot);
        }
    }

    /** Returns the present moment, which is never earlier than {@code last}. */
    public Mark now(Mark last) {
        long counted = Math.max(0, nanos.getAsLong());
        long passed = boot.equals(last.boot) ? Math.max(0, counted - last.nanos) / NANOS_PER_MILLI : 0;
        return new Mark(Math.max(clock.millis(), last.millis + passed), counted, boot);
    }
}
