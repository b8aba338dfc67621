// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only transaction, which begins in the round trip of its first query. */
final class SnapshotReader extends PostgresReader implements AutoCloseable {
    private final Primary primary;
    private final SessionPool pool;
    private final long revision;
    private @Nullable Session session;

    SnapshotReader(PostgresUrl url, Primary primary, SessionPool pool, long revision) {
        super(url);
        this.primary = primary;
        this.pool = pool;
        this.revision = revision;
    }

    @Override
    long revision() {
        return revision;
    }

    @Override
    <T> List<T> send(Duration timeout, String sql, Session.RowMapper<T> mapper, @Nullable Object... parameters) {
        requireOpen();
        if (session != null) {
            return session.query(timeout, sql, mapper, parameters);
        }
        SessionPool.Started<List<T>> started = pool.start(candidate -> {
            primary.requireLease(candidate);
            return candidate.query(
                    timeout, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; " + sql, mapper, parameters);
        });
        session = started.session();
        return started.result();
    }

    @Override
    public void close() {
        end();
        if (session != null) {
            session.rollback();
            pool.giveBack(session);
        }
    }
}
