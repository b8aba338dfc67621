// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import org.jspecify.annotations.Nullable;

/** The latest commit that this node has seen, and the revision that its caches go by. */
final class History {
    private @Nullable Commit latest;
    private long revisions;
    private volatile long revision;

    synchronized @Nullable Commit latest() {
        return latest;
    }

    /** Counted here and not by the database, so that it never returns to an earlier value. */
    long revision() {
        return revision;
    }

    /** A revision for uncommitted data: nobody else gets it, so nobody else trusts what is cached under it. */
    synchronized long privateRevision() {
        return ++revisions;
    }

    synchronized void saw(Commit commit) {
        if (latest == null || commit.number() > latest.number()) {
            if (latest == null || commit.lastChange() != latest.lastChange()) {
                revision = ++revisions;
            }
            latest = commit;
        }
    }
}
