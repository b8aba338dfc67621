// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.Level;

/**
 * The end of something, and when it becomes a finding. That lasts past the end.
 *
 * @param end in milliseconds since 1970, like {@code now}
 */
record Deadline(long end, long now, Duration notice) {
    private static final Duration NOTICE = FindingOperations.NOTICE;
    private static final Duration LEAST_NOTICE = Duration.ofDays(15);
    private static final Duration SHORT_LIFE = Duration.ofDays(28);

    Deadline(long end, long now) {
        this(end, now, NOTICE);
    }

    /** For what is replaced on a schedule. If that is short-lived, it is always about to end, so only its last quarter counts. */
    static Deadline scheduled(long start, long end, long now) {
        Duration life = Duration.ofMillis(Math.max(0, end - start));
        Duration notice = life.compareTo(SHORT_LIFE) < 0
                ? life.dividedBy(4)
                : life.dividedBy(4).compareTo(NOTICE) < 0 ? LEAST_NOTICE : NOTICE;
        return new Deadline(end, now, notice);
    }

    boolean hasPassed() {
        return end <= now;
    }

    /** {@code afterwards} is the level once it has passed. */
    Level level(Level afterwards) {
        return hasPassed() ? afterwards : end - now <= notice.toMillis() ? Level.WARNING : Level.OK;
    }

    /** Completes a sentence about its subject. */
    String words() {
        return (hasPassed() ? " expired at " : " expires at ") + Examination.moment(end);
    }

    /** Adds the finding about {@code subject}, which begins its sentence. */
    Observation report(Examination examination, FindingKind kind, Level afterwards, String subject) {
        return examination.add(kind, level(afterwards), subject + words()).due(end);
    }
}
