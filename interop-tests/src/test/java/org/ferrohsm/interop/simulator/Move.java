// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Something that a step can do. */
record Move(String name, Player player, BiFunction<World, Dice, Outcome> action) {
    /** Who makes a move. A run draws the player first, so that a large table does not crowd out a small one. */
    enum Player {
        /** Honest people, who work with keys. */
        USERS,
        /** Honest people, who run the installation. */
        ADMINISTRATORS,
        /** Disasters, and their ends. */
        WORLD,
        /** A program that uses keys through PKCS#11. */
        PROGRAM_USES,
        /** A program that makes, changes and destroys objects through PKCS#11. */
        PROGRAM_CHANGES,
        OPERATOR,
        CLIENT,
        APPROVER,
        /** The database's administrator, with a kind of entry that they can forge. */
        OPEN_ENTRIES,
        /** The database's administrator, with a kind of entry that they can only spoil, hide or put back. */
        SEALED_ENTRIES,
        /** The database's administrator, with the other tables. */
        DATABASE_TABLES,
        /** The checks that need steps of their own. */
        CHECKS
    }

    Outcome play(World world, Dice dice) {
        world.played.add(name);
        Outcome outcome = attempt(() -> action.apply(world, dice));
        if (outcome.kind() == Outcome.Kind.IMPOSSIBLE) {
            world.played.remove(name);
        }
        return outcome;
    }

    /** Does something that may turn out to be impossible. */
    static Outcome attempt(Supplier<Outcome> work) {
        try {
            return Outcome.from(work);
        } catch (Impossible e) {
            return new Outcome(Outcome.Kind.IMPOSSIBLE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
