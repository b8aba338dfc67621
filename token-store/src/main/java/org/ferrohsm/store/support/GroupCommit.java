// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.support;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of a process share a transaction, and so the waits for the lock, the disk and a standby (ADR 102). The first writer
 * does its work, lets those go ahead that are waiting, and commits. Nobody returns before that, and if it fails, all fail.
 */
public final class GroupCommit {
    /** PostgreSQL slows all sessions down once a transaction has more than 64 savepoints, and a failed writer can need two. */
    private static final int MAX_WRITERS = 30;

    /** More would save little, and each can cost a {@link #GAP_NANOS}. */
    private static final int MOST_AWAITED = 8;

    private static final long GAP_NANOS = 1_000_000;
    private static final long PAUSE_NANOS = 100_000;

    /** A transaction that holds the store's lock. Writers use it in turn. */
    public interface Transaction {
        /** Runs one writer's work, and undoes only that if it throws. */
        <T> T apply(Function<? super StoreWriter, T> work);

        /** Whether it has changes that can be committed. If not, it has to be finished before the next writer. */
        boolean hasChanges();

        /** Commits if there is anything to commit, and releases the lock. It throws if a writer's changes are lost. */
        void finish();
    }

    private static final class Group {
        final Transaction transaction;
        final Outcome outcome = new Outcome();
        int writers;

        Group(Transaction transaction) {
            this.transaction = transaction;
        }
    }

    private final Supplier<Transaction> begin;
    private final Consumer<Semaphore> acquire;
    private final Semaphore turn = new Semaphore(1, true);

    /** Guarded by {@link #turn}. */
    private @Nullable Group open;

    private int lastWriters;

    /**
     * @param begin is called by one thread at a time, after the last transaction has finished
     * @param acquire waits for a permit, or throws
     */
    public GroupCommit(Supplier<Transaction> begin, Consumer<Semaphore> acquire) {
        this.begin = begin;
        this.acquire = acquire;
    }

    public <T> T write(Function<? super StoreWriter, T> work) {
        Group group = join();
        try {
            return group.transaction.apply(work);
        } finally {
            // Even a refusal waits for the commit, because it may rest on what an earlier writer changed.
            leave(group);
        }
    }

    /** Runs {@code work} between two transactions. */
    public void exclusively(Runnable work) {
        acquire.accept(turn);
        try {
            if (open != null) {
                finish(open);
            }
            work.run();
        } finally {
            turn.release();
        }
    }

    private Group join() {
        acquire.accept(turn);
        try {
            Group group = open;
            if (group == null) {
                gather();
                group = new Group(begin.get());
                open = group;
            }
            group.writers++;
            return group;
        } catch (RuntimeException | Error e) {
            turn.release();
            throw e;
        }
    }

    /**
     * Waits for as many writers as shared the last commit, while they keep coming. They were answered together and come back together, and
     * the first would otherwise commit alone. The store's lock is not held yet.
     */
    private void gather() {
        int others = Math.min(lastWriters, MOST_AWAITED) - 1;
        int seen = turn.getQueueLength();
        for (long waited = 0; seen < others && waited < GAP_NANOS; ) {
            LockSupport.parkNanos(PAUSE_NANOS);
            int queued = turn.getQueueLength();
            waited = queued > seen ? 0 : waited + PAUSE_NANOS;
            seen = Math.max(seen, queued);
        }
    }

    private void leave(Group group) {
        boolean isFirst = group.writers == 1;
        while (isFirst && hasRoom(group) && turn.hasQueuedThreads()) {
            turn.release();
            turn.acquireUninterruptibly();
        }
        try {
            if (group.equals(open) && (isFirst || !hasRoom(group))) {
                finish(group);
            }
        } finally {
            turn.release();
        }
        group.outcome.require();
    }

    private boolean hasRoom(Group group) {
        return group.equals(open) && group.transaction.hasChanges() && group.writers < MAX_WRITERS;
    }

    private void finish(Group group) {
        open = null;
        lastWriters = group.writers;
        group.outcome.completeBy(group.transaction::finish);
    }
}
