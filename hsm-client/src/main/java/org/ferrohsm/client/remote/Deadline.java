// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A moment after which nothing more is tried. */
record Deadline(LongSupplier nanos, long end) {
    static Deadline after(Duration time, LongSupplier nanos) {
        return new Deadline(nanos, nanos.getAsLong() + time.toNanos());
    }

    /** One that does not pass. */
    static Deadline never(LongSupplier nanos) {
        return after(Duration.ofDays(36_500), nanos);
    }

    boolean isNever() {
        return left().toDays() > 365;
    }

    /** The moment at which half of the time that is left will have passed. */
    Deadline halfway() {
        return after(left().dividedBy(2), nanos);
    }

    Deadline orEarlier(Deadline other) {
        return other.end - end < 0 ? other : this;
    }

    Duration left() {
        return Duration.ofNanos(Math.max(0, end - nanos.getAsLong()));
    }

    boolean hasPassed() {
        return left().isZero();
    }
}
