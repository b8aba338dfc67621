// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.store.api.Node;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.support.GroupCommit;
import org.ferrohsm.store.support.Outcome;
import org.jspecify.annotations.Nullable;

/** One database transaction that holds the store's lock. Several writers can use it in turn, each after a savepoint. */
final class WriteTransaction implements GroupCommit.Transaction {
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final String COMMIT = """
            INSERT INTO recent_commit (slot, id) VALUES (?, ?) ON CONFLICT (slot) DO UPDATE SET id = excluded.id;
            UPDATE state SET commits = ?, last_commit = ?, last_change = ? WHERE one;
            COMMIT;
            SELECT\s""" + Durability.COLUMNS;

    private final PostgresUrl url;
    private final Primary primary;
    private final History history;
    private final SessionPool pool;
    private final LongSupplier nanos;
    private final Session session;
    private final Commit parent;
    private final long beganMillis;
    private final long id;
    private volatile boolean finishing;
    private WriteBuffer buffer;
    private int writers;
    private boolean changed;
    private boolean changedData;

    /** Why nothing can be committed any more. */
    private volatile @Nullable StoreException failure;

    /** Waits for the lock. {@code id} is the random name of its commit. */
    WriteTransaction(
            PostgresUrl url, Primary primary, History history, SessionPool pool, RowCache rows, Node node, long id) {
        this.id = id;
        this.buffer = new WriteBuffer(rows);
        this.nanos = node.nanos();
        this.beganMillis = node.clock().millis();
        this.url = url;
        this.primary = primary;
        this.history = history;
        this.pool = pool;
        RowQuery usual = rows.takeUsual();
        SessionPool.Started<Commit> started = pool.start(candidate -> primary.lock(candidate, usual, rows));
        this.session = started.session();
        this.parent = started.result();
    }

    @Override
    public boolean hasChanges() {
        return changed && failure == null;
    }

    /** Shows the server that the transaction is in use. It throws nothing, because that would end the timer for all later ones. */
    void keepAlive() {
        try {
            if (!finishing) {
                session.keepAlive();
            }
        } catch (RuntimeException | Error e) {
            // The transaction's state is unknown now. Its writers get the failure, and report it.
            failure = Outcome.asStoreException(e);
        }
    }

    @Override
    public <T> T apply(Function<? super StoreWriter, T> work) {
        WriteBuffer before = buffer.copy();
        PostgresWriter writer = new PostgresWriter(
                url, session, buffer, changedData ? history.uncommittedRevision() : history.revision());
        if (changed) {
            // If setting it fails, a shared name would lead back to an earlier writer's savepoint.
            writer.useSavepoint("writer" + ++writers);
        }
        try {
            T result = work.apply(writer);
            writer.requireSuccess();
            primary.requireClock(session, beganMillis);
            changed |= writer.hasChanged();
            changedData |= writer.hasChangedData();
            return result;
        } catch (RuntimeException | Error e) {
            buffer = before;
            undo(writer);
            throw e;
        } finally {
            writer.end();
        }
    }

    private void undo(PostgresWriter writer) {
        try {
            writer.rollBackToSavepoint();
        } catch (RuntimeException | Error e) {
            failure = Outcome.asStoreException(e);
            throw e;
        }
    }

    @Override
    public void finish() {
        finishing = true;
        if (!hasChanges()) {
            session.rollback();
            pool.giveBack(session);
            if (failure != null) {
                throw failure;
            }
            return;
        }
        Commit commit = parent.next(id, changedData);
        List<@Nullable Object> parameters = new ArrayList<>();
        try {
            String changes = buffer.drain(parameters);
            Collections.addAll(parameters, commit.slot(), id, commit.number(), id, commit.lastChange());
            session.one(Timeouts.STATEMENT, changes + COMMIT, Durability::of, parameters.toArray())
                    .require(url, session.host());
            pool.giveBack(session);
        } catch (RuntimeException | Error e) {
            session.close();
            pool.giveBack(session);
            if (!wasCommitted(commit)) {
                throw e;
            }
        }
        history.saw(commit);
    }

    private boolean wasCommitted(Commit commit) {
        long end = nanos.getAsLong() + Timeouts.IN_DOUBT.toNanos();
        while (true) {
            try {
                return pool.use(other -> find(other, commit));
            } catch (StoreException e) {
                if (nanos.getAsLong() - end >= 0) {
                    throw StoreException.inDoubt(e);
                }
                Timeouts.pause(RETRY);
            }
        }
    }

    /** Taking the lock waits for the interrupted transaction to end. */
    private boolean find(Session other, Commit commit) {
        if (commit.isForgottenAt(primary.lock(other))) {
            throw PostgresFaults.refusal(other.host(), "has had too many commits since then");
        }
        boolean found = other.query(
                        Timeouts.STATEMENT,
                        "SELECT id FROM recent_commit WHERE slot = ?; ROLLBACK",
                        row -> row.getLong(1),
                        commit.slot())
                .contains(commit.id());
        // A commit can be visible although no standby has it.
        primary.confirm(other);
        return found;
    }
}
