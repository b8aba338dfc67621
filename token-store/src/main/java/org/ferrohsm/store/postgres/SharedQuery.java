// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import org.ferrohsm.store.support.Outcome;
import org.jspecify.annotations.Nullable;

/** Runs a query once for all threads that are waiting. None is served by a run that began before it asked. */
final class SharedQuery {
    private final Runnable query;
    private @Nullable Outcome last;

    /** The run that has not begun yet. */
    private @Nullable Outcome next;

    SharedQuery(Runnable query) {
        this.query = query;
    }

    void run() {
        Outcome previous;
        Outcome mine;
        boolean leads;
        synchronized (this) {
            leads = next == null;
            previous = last;
            mine = next == null ? new Outcome() : next;
            next = mine;
            last = mine;
        }
        if (leads) {
            if (previous != null) {
                previous.await();
            }
            synchronized (this) {
                next = null;
            }
            mine.completeBy(query);
        }
        mine.require();
    }
}
