// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.List;
import org.ferrohsm.store.api.RowKey;
import org.jspecify.annotations.Nullable;

/**
 * Reads without a transaction, which would need another round trip to end. Each query also asks for the revision: while that stays
 * the same, all answers and the cache come from one state of the store.
 */
final class OptimisticReader extends PostgresReader {
    private final Primary primary;
    private final SessionPool pool;
    private final History history;
    private final History.Revision revision;
    private boolean consistent = true;
    private boolean asked;

    OptimisticReader(PostgresUrl url, Primary primary, SessionPool pool, History history) {
        super(url);
        this.primary = primary;
        this.pool = pool;
        this.history = history;
        this.revision = history.current();
    }

    /** If not, the work has to be repeated in a transaction. */
    @Override
    boolean isConsistent() {
        return consistent;
    }

    /** Whether it has brought the history up to date. */
    boolean hasAsked() {
        return asked;
    }

    @Override
    long revision() {
        return revision.number();
    }

    @Override
    RowCache rows(RowKey first) {
        return revision.rows();
    }

    @Override
    boolean isCached(RowKey key) {
        consistent &= !RowQuery.belongsToLog(key);
        return consistent;
    }

    @Override
    <T> List<T> send(Duration timeout, String sql, Session.RowMapper<T> mapper, @Nullable Object... parameters) {
        requireOpen();
        List<T> rows = pool.use(session -> primary.refreshAfter(session, timeout, sql, mapper, parameters));
        asked = true;
        consistent &= history.revision() == revision.number();
        return rows;
    }
}
