// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import org.ferrohsm.core.fault.Fault;

/**
 * Another history of a store, and what {@code store resume} would do with it.
 *
 * @param id stands for what is shown here
 * @param summary what has happened, and where that history is
 * @param theirs the changes that only it has
 * @param ours the changes that only this store has, if it is known where the two have parted
 * @param obstacles what cannot be taken, and why
 * @param logins the slots whose user PIN is needed to take it
 * @param canBeTaken whether any of it can be taken
 */
public record OtherHistory(
        String id,
        List<String> summary,
        List<String> theirs,
        List<String> ours,
        List<String> obstacles,
        List<Long> logins,
        boolean canBeTaken) {
    /** What is done with it. */
    public enum Choice {
        /** All its changes are taken. That fails if there is an obstacle. */
        TAKE,
        /** What can be taken is, and the rest is set aside. */
        TAKE_PART,
        SET_ASIDE;

        /** Fails unless this can be done with such a history. */
        public void requirePossible(boolean canBeTaken, List<String> obstacles) {
            if (this != SET_ASIDE && !canBeTaken) {
                throw Fault.ACTION_PROHIBITED.because(
                        "nothing of the other history can be taken. If a backup place is unreachable, make it reachable and try again. If a restore has replaced this store, switch this machine off."
                                + " Only if that history is lost or was a test, run `ferrohsm store resume --set-aside`");
            }
            if (this == TAKE && !obstacles.isEmpty()) {
                throw Fault.ACTION_PROHIBITED.because(
                        "a part of the other history cannot be taken. To take the rest, run `ferrohsm store resume --partly`");
            }
        }
    }
}
