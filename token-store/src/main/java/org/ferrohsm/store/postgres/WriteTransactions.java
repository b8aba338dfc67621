// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.store.api.Node;
import org.jspecify.annotations.Nullable;

/** Begins a node's write transactions, one after the other, and keeps the open one alive. */
final class WriteTransactions implements AutoCloseable {
    private final PostgresUrl url;
    private final Primary primary;
    private final History history;
    private final SessionPool pool;
    private final Node node;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(WriteTransactions::newThread);

    /** Ids only have to differ between nodes. They protect nothing against the database. */
    private final SplittableRandom ids = new SplittableRandom(UUID.randomUUID().getLeastSignificantBits());

    private volatile @Nullable WriteTransaction last;

    /** What the last transaction read. */
    private RowCache rows = new RowCache();

    @SuppressWarnings("FutureReturnValueIgnored")
    WriteTransactions(PostgresUrl url, Primary primary, History history, Node node) {
        this.url = url;
        this.primary = primary;
        this.history = history;
        this.pool = new SessionPool(primary, Timeouts.SILENT_WRITER);
        this.node = node;
        long period = Timeouts.KEEPALIVE.toMillis();
        timer.scheduleWithFixedDelay(this::keepAlive, period, period, TimeUnit.MILLISECONDS);
    }

    static Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "ferrohsm-store");
        thread.setDaemon(true);
        return thread;
    }

    WriteTransaction begin() {
        rows = rows.next();
        WriteTransaction next = new WriteTransaction(url, primary, history, pool, rows, node, ids.nextLong());
        last = next;
        return next;
    }

    /** Without this the server could not tell slow work, such as a restore, from a dead node. */
    private void keepAlive() {
        WriteTransaction transaction = last;
        if (transaction != null) {
            transaction.keepAlive();
        }
    }

    @Override
    public void close() {
        timer.shutdown();
        pool.close();
    }
}
