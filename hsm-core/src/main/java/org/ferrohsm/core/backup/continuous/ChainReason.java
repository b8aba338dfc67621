// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.util.stream.Stream;

/** The reason why a backup place gets a new backup chain, which begins with a full backup. */
enum ChainReason {
    NO_CHAIN("the place has no whole chain"),
    NEW_ROOT("the seals or the root key have changed"),
    NO_NOTES("rows were changed without notes"),
    SECRET_ERASED("a dealing has erased a secret"),
    DEALING_BEGUN("the store has begun a dealing"),
    TOO_FAR_BEHIND("the place is too far behind"),
    TOO_LARGE("the changes are too large for an increment"),
    LOG_PRUNED("the log has been pruned"),
    LOG_DAMAGED("the log's new records are damaged"),
    TRIAL_FAILED("a trial restore has failed"),
    /**
     * The store has merged or set aside another history. A new chain is needed because its lineage file tells a restore
     * which chains that decision covers. Increments continue in the old chain until the new one is ready.
     */
    HISTORY_SETTLED("the store has decided on another history"),
    OUTWEIGHED("the increments outweigh the last one"),
    DAY_OLD("the last one is a day old"),
    /** Stands for a stored reason that only a later release knows. */
    UNKNOWN("another release has closed the last one");

    /**
     * The text of the reason, which goes into the audit log and into {@link PlaceState#closed}. Other releases parse
     * the stored text, so it must not change.
     */
    final String text;

    ChainReason(String text) {
        this.text = text;
    }

    /** Returns the reason with this stored text, or {@link #UNKNOWN} if there is none. */
    static ChainReason parse(String stored) {
        return Stream.of(values())
                .filter(reason -> reason.text.equals(stored))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
