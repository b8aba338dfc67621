// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A read-only transaction, which begins in the round trip of its first query. */
final class SnapshotReader extends PostgresReader implements AutoCloseable {
    private static final int MOST_KEPT = 8;
    private static final int MOST_BEGINNINGS = 1024;

    private final Primary primary;
    private final SessionPool pool;
    private final long revision;
    private @Nullable Session session;

    /** By the first value that a snapshot read, the values that the last such one went on to read. Shared by all of a store. */
    private final Map<RowKey, List<RowKey>> readTogether;

    private final Map<RowKey, Optional<byte[]>> values = new HashMap<>();
    private final Set<RowKey> asked = new LinkedHashSet<>();

    SnapshotReader(
            PostgresUrl url, Primary primary, SessionPool pool, long revision, Map<RowKey, List<RowKey>> readTogether) {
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
    Optional<byte[]> value(RowKey key) {
        requireOpen();
        if (asked.size() == MOST_KEPT && !values.containsKey(key)) {
            return super.value(key);
        }
        if (!values.containsKey(key)) {
            List<RowKey> keys = asked.isEmpty() ? readTogether.getOrDefault(key, List.of(key)) : List.of(key);
            Iterator<Optional<byte[]>> fetched = RowKey.fetch(this, keys).iterator();
            keys.forEach(each -> values.put(each, fetched.next()));
        }
        if (asked.size() < MOST_KEPT) {
            asked.add(key);
        }
        return Objects.requireNonNull(values.get(key)).map(byte[]::clone);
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
        if (!asked.isEmpty()) {
            if (readTogether.size() >= MOST_BEGINNINGS) {
                readTogether.clear();
            }
            readTogether.put(asked.iterator().next(), List.copyOf(asked));
        }
        if (session != null) {
            session.rollback();
            pool.giveBack(session);
        }
    }
}
