// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import java.util.Locale;

/** What an operator does. A step is written {@code move[:pick]}; the pick chooses among nodes, seals and keys. */
enum Move {
    GENERATE,
    ROTATE_KEY,
    COMPROMISE,
    DESTROY,
    CHANGE_PIN,
    REVOKE,
    ADD_FILE,
    ADD_PASSPHRASE,
    ADD_SHARES,
    ROTATE_SEAL,
    REMOVE_SEAL,
    ROTATE_ROOT,
    /** A rotation of the root key that ends before it has re-encrypted a row. */
    INTERRUPT_ROOT,
    PRUNE,
    /** Prunes and backs up while no daemon runs. */
    OFFLINE,
    RESTART,
    /** Starts a second node, or stops one of two. */
    JOIN,
    COPY_TO_SQLITE,
    COPY_TO_POSTGRES,
    /** Loses the store with all nodes, and goes on with the newest backup. */
    LOSE;

    record Step(Move move, int pick) {
        static Step parse(String text) {
            String[] words = text.split(":", -1);
            return new Step(
                    valueOf(words[0].toUpperCase(Locale.ROOT).replace('-', '_')),
                    words.length > 1 ? Integer.parseInt(words[1]) : 0);
        }

        @Override
        public String toString() {
            return move.name().toLowerCase(Locale.ROOT).replace('_', '-') + (pick == 0 ? "" : ":" + pick);
        }
    }
}
