// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;

/** Every time limit, in one place because they depend on each other (ADR 19). All nodes must agree on them. */
final class Timeouts {
    /** For connecting, a heartbeat and the revision. A server that takes longer is given up for the next one. */
    static final Duration PROBE = Duration.ofSeconds(3);

    /** How long a heartbeat vouches for its server. */
    static final Duration LEASE = Duration.ofSeconds(2);

    /** How long a new primary stays unused, so that all leases on the old one expire. */
    static final Duration TAKEOVER = LEASE.plusSeconds(1);

    /** How often a writer shows the server that it is alive. */
    static final Duration KEEPALIVE = Duration.ofSeconds(1);

    /** After this much silence the server ends a writer's session, which releases the lock. */
    static final Duration SILENT_WRITER = Duration.ofSeconds(5);

    /** Long enough to outlast a dead writer. */
    static final Duration LOCK = SILENT_WRITER.plusSeconds(3);

    static final Duration STATEMENT = LOCK.plusSeconds(2);

    /** For statements about all objects of a token, and for a reader's pauses. */
    static final Duration BULK = Duration.ofMinutes(10);

    /** How long a writer tries to learn the outcome of an interrupted commit. */
    static final Duration IN_DOUBT = Duration.ofSeconds(10);

    /** For a thread's turn at a connection. */
    static final Duration QUEUE = Duration.ofSeconds(30);

    private Timeouts() {}

    /** Ignores interrupts, like every other wait in a store, and leaves the flag set. */
    static void acquire(Semaphore permits) {
        if (!tryAcquire(permits, QUEUE)) {
            throw new StoreException(
                    Kind.BUSY,
                    "No connection to PostgreSQL became free within " + QUEUE.toSeconds()
                            + " s; check the database's load",
                    null);
        }
    }

    static void pause(Duration time) {
        tryAcquire(new Semaphore(0), time);
    }

    private static boolean tryAcquire(Semaphore permits, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return permits.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
