// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a server's answers can be trusted: it must still be the primary, commit durably, and agree with this node's clock (ADR 19).
 * If it lacks a commit that this node has seen, the audit log tells what was lost (ADR 109).
 */
final class Primary {
    private static final long MAX_SKEW_MILLIS = 2000;
    private static final String NOW = "(date_part('epoch', clock_timestamp()) * 1000)::bigint";
    private static final String STATE =
            "SELECT " + Durability.COLUMNS + ", instance, commits, last_commit, last_change, format, lost, " + NOW
                    + ", (SELECT id FROM recent_commit WHERE slot = ?) FROM state WHERE one";
    private static final String LOCK_STATE = "BEGIN; " + STATE + " FOR UPDATE";

    /**
     * Sent with every call, so it leaves all comparing to the node: the server compiles each expression again for every run. The settings are
     * still checked at each commit and heartbeat.
     */
    private static final String HEAD = "SELECT commits, last_commit, lost, clock_timestamp() FROM state WHERE one";

    private record Head(long commits, long id, boolean lost, long millis) {
        static Head of(ResultSet row) throws SQLException {
            return new Head(
                    row.getLong(1),
                    row.getLong(2),
                    row.getBoolean(3),
                    row.getObject(4, OffsetDateTime.class).toInstant().toEpochMilli());
        }

        /** All new stores have the same id, so that proves nothing. */
        boolean isStill(Commit known, boolean wasLost) {
            return commits > 0 && id == known.id() && lost == wasLost;
        }
    }

    /** {@code knownId} is what the server has in the place of the latest commit that this node has seen. */
    private record State(Durability durability, Commit head, int format, boolean lost, long millis, long knownId) {
        static State of(ResultSet row) throws SQLException {
            return new State(
                    Durability.of(row),
                    new Commit(row.getObject(4, UUID.class), row.getLong(5), row.getLong(6), row.getLong(7)),
                    row.getInt(8),
                    row.getBoolean(9),
                    row.getLong(10),
                    row.getLong(11));
        }
    }

    /** When a heartbeat began, by this node's count and by the server's clock. */
    private record Lease(long server, long nanos, long serverMillis) {}

    private final PostgresUrl url;
    private final Node node;
    private final History history;
    private final Connector connector;
    private volatile long server;
    private volatile boolean isMarkedLost;
    private volatile Lease lease = new Lease(0, 0, 0);

    Primary(PostgresUrl url, Node node, History history) {
        this.url = url;
        this.node = node;
        this.history = history;
        this.connector = new Connector(url, node.name());
    }

    /** A new session. The first one creates the store if there is none. */
    Session connect(Duration silence) {
        return connector.connect(silence, session -> {
            session.execute("SELECT pg_advisory_lock_shared(?, hashtext(?))", Schema.IN_USE, url.schema());
            int format = Schema.storedFormat(session, url);
            if (format == 0 && history.latest() == null) {
                format = Schema.CURRENT.migrate(session, url, () -> false).to();
            }
            Schema.CURRENT.requireFormat(format, session.host());
            awaitTakeover(session);
            Lease first = beat(session);
            server = session.server();
            renew(session, first);
        });
    }

    /** Whether a session can be used again. */
    boolean serves(Session session) {
        return !session.isClosed() && session.server() == server;
    }

    void failed(Session session) {
        connector.avoid(session.host());
    }

    /** Brings the history up to date. */
    void refresh(Session session) {
        refresh(session, () -> session.query(Timeouts.PROBE, HEAD, Head::of));
    }

    /** Runs a query, and then brings the history up to date. That is one round trip if no other node has committed. */
    <T> List<T> refreshAfter(
            Session session,
            Duration timeout,
            String sql,
            Session.RowMapper<T> mapper,
            @Nullable Object... parameters) {
        List<T> rows = new ArrayList<>();
        refresh(session, () -> {
            List<Head> heads = new ArrayList<>(1);
            session.queryEach(
                    timeout,
                    sql + "; " + HEAD,
                    result -> row -> result == 0 ? rows.add(mapper.map(row)) : heads.add(Head.of(row)),
                    parameters);
            return heads;
        });
        return rows;
    }

    /** {@code query} runs {@link #HEAD}. Anything unexpected leads to the full check, which says what is wrong. */
    private void refresh(Session session, Supplier<List<Head>> query) {
        Commit known = Objects.requireNonNull(history.latest());
        List<Head> heads = query.get();
        Head head = heads.isEmpty() ? null : heads.get(0);
        long millis =
                head != null && head.isStill(known, isMarkedLost) && serves(session) && agreesWithClock(head.millis)
                        ? head.millis
                        : state(session, Timeouts.PROBE, STATE).millis;
        Lease held = lease;
        // The clocks of a suspended virtual machine stand still, but the server's does not.
        if (!isValid(held, session) || Math.abs(millis - held.serverMillis) >= Timeouts.LEASE.toMillis()) {
            confirm(session);
        }
    }

    /** Begins a transaction that holds the store's one lock, and returns the latest commit. */
    Commit lock(Session session) {
        requireLease(session);
        return state(session, Timeouts.STATEMENT, LOCK_STATE).head;
    }

    /** The same, and in the same round trip {@code rows} gets its values, as they are under the lock. */
    Commit lock(Session session, RowQuery query, RowCache rows) {
        requireLease(session);
        List<Optional<byte[]>> values = new ArrayList<>();
        State state = state(session, slot -> {
            List<State> states = new ArrayList<>(1);
            session.queryEach(
                    Timeouts.STATEMENT,
                    LOCK_STATE + "; " + query.sql(),
                    result -> row -> result == 0 ? states.add(State.of(row)) : values.add(RowQuery.value(row)),
                    Stream.concat(Stream.of(slot), Stream.of(query.parameters()))
                            .toArray());
            return session.first(states);
        });
        rows.keep(query, values);
        return state.head;
    }

    /** Checks the clock again if it has moved far since {@code millis}: a time that is once on record holds for all nodes. */
    void requireClock(Session session, long millis) {
        if (!agreesWithClock(millis)) {
            state(session, Timeouts.PROBE, STATE);
        }
    }

    private boolean agreesWithClock(long millis) {
        return Math.abs(node.clock().millis() - millis) <= MAX_SKEW_MILLIS;
    }

    void requireLease(Session session) {
        if (!isValid(lease, session)) {
            confirm(session);
        }
    }

    /** Proves that the server is still the primary, and that a standby has everything that was visible there before. */
    void confirm(Session session) {
        renew(session, beat(session));
    }

    private boolean isValid(Lease held, Session session) {
        return held.server == session.server() && node.nanos().getAsLong() - held.nanos < Timeouts.LEASE.toNanos();
    }

    /** The settings are read after the heartbeat, because removing the standby from them also ends the wait for it. */
    private void renew(Session session, Lease next) {
        state(session, Timeouts.PROBE, STATE);
        lease = next;
    }

    /** A commit, which a server cannot finish once its standby has been promoted, or its storage has gone to another. */
    private Lease beat(Session session) {
        long began = node.nanos().getAsLong();
        String sql =
                url.failsOver() ? "UPDATE heartbeat SET server = server WHERE one RETURNING " + NOW : "SELECT " + NOW;
        return new Lease(session.server(), began, commit(session, sql));
    }

    /** Runs a statement that returns a number. If it hangs, it is probably waiting for the standby. */
    private long commit(Session session, String sql, Object... parameters) {
        try {
            return session.one(Timeouts.PROBE, sql, row -> row.getLong(1), parameters);
        } catch (StoreException e) {
            throw url.needsStandby() && session.isClosed()
                    ? new StoreException(e.kind(), e.getMessage() + ", and its synchronous standby", e)
                    : e;
        }
    }

    private void awaitTakeover(Session session) {
        if (url.failsOver()
                && session.one(Timeouts.PROBE, "SELECT server FROM heartbeat WHERE one", row -> row.getLong(1))
                        != session.server()) {
            Timeouts.pause(Timeouts.TAKEOVER);
            commit(session, "UPDATE heartbeat SET server = ? WHERE one RETURNING server", session.server());
        }
    }

    private State state(Session session, Duration timeout, String sql) {
        return state(session, slot -> session.one(timeout, sql, State::of, slot));
    }

    /** {@code query} runs {@link #STATE} for a slot of {@code recent_commit}. */
    private State state(Session session, IntFunction<State> query) {
        Commit known = history.latest();
        long sent = node.clock().millis();
        State state = query.apply(known == null ? 0 : known.slot());
        long ahead = Math.max(0, sent - state.millis) + Math.min(0, node.clock().millis() - state.millis);
        if (!serves(session)) {
            session.close();
            throw PostgresFaults.refusal(session.host(), "is no longer the primary; try again");
        }
        Schema.CURRENT.requireFormat(state.format, session.host());
        state.durability.require(url, session.host());
        requireHistory(session, state, known);
        if (Math.abs(ahead) > MAX_SKEW_MILLIS) {
            throw new StoreException(
                    Kind.INACCESSIBLE,
                    "The clock of node " + node.name() + " is " + Math.round(Math.abs(ahead) / 1000.0)
                            + (ahead > 0 ? " s ahead of" : " s behind") + " PostgreSQL at " + session.host()
                            + "; synchronise both clocks",
                    null);
        }
        history.saw(state.head);
        return state;
    }

    private void requireHistory(Session session, State state, @Nullable Commit known) {
        if (known != null && !known.instance().equals(state.head.instance())) {
            throw PostgresFaults.refusal(session.host(), "now has a different store; restart this node to use it");
        }
        if (known != null
                && (state.head.number() < known.number()
                        || (state.knownId != known.id() && !known.isForgottenAt(state.head)))) {
            history.wentBack(known, state.head);
        }
        isMarkedLost = state.lost;
    }

    /** What the server has last said. */
    boolean isMarkedLost() {
        return isMarkedLost;
    }

    long clearLostMark(Session session) {
        return commit(session, "UPDATE state SET lost = false WHERE one RETURNING commits");
    }
}
