// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.util.function.Function;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.support.GroupCommit;
import org.ferrohsm.store.support.Outcome;
import org.jspecify.annotations.Nullable;

/** One database transaction that holds the store's lock. Several writers can use it in turn, each after a savepoint. */
final class WriteTransaction implements GroupCommit.Transaction {
    /** How the store ends it. */
    interface Ending {
        void commit(Session session, boolean hasErased);

        void rollBack(Session session);
    }

    private final Session session;
    private final WrittenRows written;
    private final Ending ending;
    private boolean changed;
    private boolean erased;

    /** Why the changes of earlier writers cannot be committed any more. */
    private @Nullable StoreException failure;

    /** Waits for the lock. */
    WriteTransaction(Session session, WrittenRows written, Ending ending) {
        this.session = session;
        this.written = written;
        this.ending = ending;
        session.begin("BEGIN IMMEDIATE");
    }

    @Override
    public boolean hasChanges() {
        return changed && failure == null;
    }

    @Override
    public <T> T apply(Function<? super StoreWriter, T> work) {
        SqliteWriter writer = new SqliteWriter(session, written);
        try {
            if (changed) {
                session.setSavepoint();
            }
            T result = work.apply(writer);
            session.refuseAfterFailure();
            session.releaseSavepoint();
            changed |= writer.hasChanged();
            erased |= writer.hasErased();
            return result;
        } catch (RuntimeException | Error e) {
            if (changed) {
                undo();
            }
            throw e;
        } finally {
            writer.end();
        }
    }

    private void undo() {
        try {
            session.rollBackToSavepoint();
        } catch (RuntimeException | Error e) {
            failure = Outcome.asStoreException(e);
        }
    }

    @Override
    public void finish() {
        boolean committed = false;
        try {
            if (failure != null) {
                throw failure;
            }
            if (changed) {
                ending.commit(session, erased);
                committed = true;
            }
        } finally {
            if (!committed) {
                ending.rollBack(session);
            }
        }
    }
}
