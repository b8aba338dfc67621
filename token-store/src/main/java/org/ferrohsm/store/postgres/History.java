// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/** The latest commit that this node has seen, and the revision that its caches go by. */
final class History {
    /** A state of the store, and the rows that have been read from it. */
    record Revision(long number, RowCache rows) {}

    private @Nullable Commit latest;
    private long revisions;
    private volatile Revision revision = new Revision(0, new RowCache());

    synchronized @Nullable Commit latest() {
        return latest;
    }

    /** Counted here and not by the database, so that it never returns to an earlier value. */
    long revision() {
        return revision.number;
    }

    Revision current() {
        return revision;
    }

    /** A revision for outdated data: nobody else gets it, so nobody else trusts what is cached under it. */
    synchronized long privateRevision() {
        return ++revisions;
    }

    /** The same for data that has not been committed. */
    long uncommittedRevision() {
        return TokenStore.NO_REVISION - privateRevision();
    }

    synchronized void saw(Commit commit) {
        if (latest == null || commit.number() > latest.number()) {
            if (latest == null || commit.lastChange() != latest.lastChange()) {
                revision = new Revision(++revisions, revision.rows.next());
            }
            latest = commit;
        }
    }

    /** Goes on from a commit that does not follow {@code lost}, unless another thread has done so. */
    synchronized void wentBack(Commit lost, Commit head) {
        if (lost.equals(latest)) {
            revision = new Revision(++revisions, new RowCache());
            latest = head;
        }
    }
}
