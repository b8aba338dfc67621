// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of a node share a transaction, and so the waits for the lock, the disk and the standby. The first writer does
 * its work, goes to the back of the queue, and commits when its turn comes again.
 */
final class GroupCommit implements AutoCloseable {
    /** PostgreSQL slows all sessions down once a transaction has more than 64 savepoints, and a failed writer can need two. */
    private static final int MAX_WRITERS = 30;

    private static final class Group {
        final WriteTransaction transaction;
        final Outcome outcome = new Outcome();
        int writers;

        Group(WriteTransaction transaction) {
            this.transaction = transaction;
        }
    }

    private final Function<RowCache, WriteTransaction> begin;
    private final Semaphore turn = new Semaphore(1, true);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "ferrohsm-store");
        thread.setDaemon(true);
        return thread;
    });

    /** Ids only have to differ between nodes. They protect nothing against the database. */
    private final SplittableRandom ids = new SplittableRandom(UUID.randomUUID().getLeastSignificantBits());

    private volatile @Nullable Group open;

    /** What the last transaction read. Guarded by {@link #turn}. */
    private RowCache rows = new RowCache();

    @SuppressWarnings("FutureReturnValueIgnored")
    GroupCommit(Function<RowCache, WriteTransaction> begin) {
        this.begin = begin;
        long period = Timeouts.KEEPALIVE.toMillis();
        timer.scheduleWithFixedDelay(this::keepAlive, period, period, TimeUnit.MILLISECONDS);
    }

    <T> T write(Function<PostgresWriter, T> work) {
        Group group = join();
        try {
            return group.transaction.apply(work);
        } finally {
            // Even a refusal waits for the commit, because it may rest on what an earlier writer changed.
            leave(group);
        }
    }

    private Group join() {
        Timeouts.acquire(turn);
        try {
            Group group = open;
            if (group == null) {
                rows = rows.next();
                group = new Group(begin.apply(rows));
                open = group;
            }
            group.writers++;
            return group;
        } catch (RuntimeException | Error e) {
            turn.release();
            throw e;
        }
    }

    private void leave(Group group) {
        boolean isFirst = group.writers == 1;
        boolean hasRoom = group.transaction.hasChanges() && group.writers < MAX_WRITERS;
        if (isFirst && hasRoom) {
            turn.release();
            turn.acquireUninterruptibly();
        }
        try {
            if ((isFirst || !hasRoom) && group.equals(open)) {
                open = null;
                group.outcome.completeBy(() -> group.transaction.finish(ids.nextLong()));
            }
        } finally {
            turn.release();
        }
        group.outcome.require();
    }

    /** Without this the server could not tell slow work, such as a restore, from a dead node. */
    private void keepAlive() {
        Group group = open;
        if (group != null) {
            group.transaction.keepAlive();
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
