// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.UUID;

/**
 * A point in a store's history. Numbers are used again if the database loses commits, so each commit also has a random id.
 *
 * @param instance tells this store from one that was created in its place
 * @param lastChange the id of the latest commit that changed more than the audit log
 */
record Commit(UUID instance, long number, long id, long lastChange) {
    /** How many ids the table {@code recent_commit} keeps. */
    static final int REMEMBERED = 1 << 16;

    Commit next(long nextId, boolean changesData) {
        return new Commit(instance, number + 1, nextId, changesData ? nextId : lastChange);
    }

    /** Its row in {@code recent_commit}. */
    int slot() {
        return (int) (number % REMEMBERED);
    }

    /** Whether a later commit has taken its slot. */
    boolean isForgottenAt(Commit head) {
        return head.number - number >= REMEMBERED;
    }
}
