// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.support.ThreadTransaction;

/** A store that has all its rows in memory. A subclass can keep them elsewhere too. */
abstract class SnapshotStore implements TokenStore {
    /** What a transaction leaves behind, and whether it has overwritten or removed a secret. */
    record Commit(Snapshot snapshot, boolean erasesSecret) {}

    private final ThreadTransaction transaction = new ThreadTransaction();
    final ReentrantLock writerLock = new ReentrantLock(true);
    volatile Snapshot committed = Snapshot.EMPTY;
    private volatile boolean closed;

    @Override
    public long revision() {
        refuseIfClosed();
        return transaction.current() instanceof MemoryReader reader && !(reader instanceof MemoryWriter)
                ? reader.snapshot().revision()
                : newest().revision();
    }

    Snapshot newest() {
        return committed;
    }

    /** Runs a transaction on the newest state, and keeps its result. The caller has the writer's lock. */
    void commit(Function<Snapshot, Commit> change) {
        committed = change.apply(committed).snapshot();
    }

    /** Comes once, with the writer's lock, before the rows are dropped. */
    void finish() {}

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        StoreReader outer = transaction.current();
        if (outer != null) {
            return work.apply(outer);
        }
        refuseIfClosed();
        MemoryReader reader = new MemoryReader(newest());
        try {
            return transaction.run(reader, work);
        } finally {
            reader.end();
        }
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        transaction.refuseInside("A write");
        writerLock.lock();
        try {
            refuseIfClosed();
            List<T> result = new ArrayList<>(1);
            commit(base -> {
                MemoryWriter changes = new MemoryWriter(base);
                try {
                    result.add(transaction.run(changes, work));
                    return changes.result();
                } finally {
                    changes.end();
                }
            });
            return result.get(0);
        } finally {
            writerLock.unlock();
        }
    }

    @Override
    public void close() {
        transaction.refuseInside("Closing the store");
        writerLock.lock();
        try {
            if (!closed) {
                closed = true;
                finish();
            }
            committed = Snapshot.EMPTY;
        } finally {
            writerLock.unlock();
        }
    }

    final void refuseIfClosed() {
        if (closed) {
            throw new StoreException(Kind.CLOSED, "The store " + location() + " has been closed", null);
        }
    }
}
