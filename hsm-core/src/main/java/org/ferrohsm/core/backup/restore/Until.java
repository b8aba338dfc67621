// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.time.Instant;

/** The limit of a point-in-time restore: the highest number and the latest time that its last audit record may have. */
public record Until(long record, Instant time) {
    public static final Until END = new Until(Long.MAX_VALUE, Instant.MAX);

    public static Until record(long number) {
        return new Until(number, Instant.MAX);
    }

    public static Until time(Instant time) {
        return new Until(Long.MAX_VALUE, time);
    }

    boolean admits(LastRecord last) {
        return last.number() <= record && !last.time().isAfter(time);
    }

    boolean isTime() {
        return !time.equals(Instant.MAX);
    }

    @Override
    public String toString() {
        return record == Long.MAX_VALUE ? time.toString() : "record " + record;
    }
}
