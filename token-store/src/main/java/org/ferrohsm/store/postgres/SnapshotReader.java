// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.support.Rows;
import org.jspecify.annotations.Nullable;

/** A read-only transaction, which begins in the round trip of its first query. */
final class SnapshotReader extends PostgresReader implements AutoCloseable {
    private static final int MOST_BEGINNINGS = 1024;

    private final Primary primary;
    private final SessionPool pool;
    private final long revision;
    private @Nullable Session session;

    /** By the first value that a snapshot read, what the last such snapshots went on to read. Shared by all of a store. */
    private final Map<RowKey, RowCache> readTogether;

    private @Nullable RowKey beginning;
    private RowCache rows = new RowCache();

    SnapshotReader(
            PostgresUrl url, Primary primary, SessionPool pool, long revision, Map<RowKey, RowCache> readTogether) {
        super(url);
        this.primary = primary;
        this.pool = pool;
        this.revision = revision;
        this.readTogether = readTogether;
    }

    @Override
    long revision() {
        return revision;
    }

    /** Checks against the log read the same few values each time, so they come with the first one. */
    @Override
    RowCache rows(RowKey first) {
        if (beginning == null) {
            beginning = first;
            rows = readTogether.getOrDefault(first, rows).next();
        }
        return rows;
    }

    /** Those checks also read the newest records. */
    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        requireOpen();
        Rows.checkPage(fromSeq, limit);
        return rows(RowKey.AUDIT_TAIL)
                .ifFetched(RowKey.AUDIT_TAIL)
                .map(RowQuery::records)
                .filter(tail -> tail.get(0).seq() <= fromSeq)
                .map(tail -> tail.stream()
                        .filter(row -> row.seq() >= fromSeq)
                        .limit(limit)
                        .toList())
                .orElseGet(() -> super.audit(fromSeq, limit));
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
        if (beginning != null) {
            if (readTogether.size() >= MOST_BEGINNINGS) {
                readTogether.clear();
            }
            rows.clear();
            readTogether.put(beginning, rows);
        }
        if (session != null) {
            pool.giveBackReading(session);
        }
    }
}
