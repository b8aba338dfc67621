// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.util.stream.Stream;

/** Why a place gets a new chain, which begins with a full backup. */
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
    /** Only a lineage tells a restore which chains have been decided on. Increments go on until the new chain is ready. */
    HISTORY_SETTLED("the store has decided on another history"),
    OUTWEIGHED("the increments outweigh the last one"),
    DAY_OLD("the last one is a day old"),
    /** Stands for a stored reason that only a later release knows. */
    UNKNOWN("another release has closed the last one");

    /** The reason in the audit log, and its stored form in {@link PlaceState#closed}. Other releases read that, so it must not change. */
    final String text;

    ChainReason(String text) {
        this.text = text;
    }

    /** Reads the stored form. */
    static ChainReason parse(String stored) {
        return Stream.of(values())
                .filter(reason -> reason.text.equals(stored))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
