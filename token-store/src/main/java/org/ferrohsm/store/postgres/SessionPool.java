// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps sessions for their next use. Callers limit how many they take. */
final class SessionPool implements AutoCloseable {
    /** A session that has to be given back, and the result of its first step. */
    record Started<T>(Session session, T result) {}

    /** Ends the transactions that no later call has ended. They would keep the server from removing old rows. */
    private static final Executor SOON = CompletableFuture.delayedExecutor(
            100,
            TimeUnit.MILLISECONDS,
            new ThreadPoolExecutor(
                    0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), WriteTransactions::newThread));

    private final AtomicBoolean isSweepDue = new AtomicBoolean();
    private final Primary primary;
    private final Duration silence;
    private final Deque<Session> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean closed;

    /** {@code silence} is how long a session may be idle in a transaction. */
    SessionPool(Primary primary, Duration silence) {
        this.primary = primary;
        this.silence = silence;
    }

    /** Runs a first step, and repeats it on a new session if the kept one turns out to be dead. */
    <T> Started<T> start(Function<Session, T> step) {
        Session kept = idle.pollFirst();
        if (kept != null) {
            try {
                if (primary.serves(kept)) {
                    return new Started<>(kept, step.apply(kept));
                }
            } catch (RuntimeException | Error e) {
                if (!kept.isClosed()) {
                    kept.close();
                    throw e;
                }
                primary.failed(kept);
            }
            kept.close();
            discardIdle();
        }
        Session fresh = primary.connect(silence);
        try {
            return new Started<>(fresh, step.apply(fresh));
        } catch (RuntimeException | Error e) {
            fresh.close();
            throw e;
        }
    }

    /** The same for work that needs only one step. */
    <T> T use(Function<Session, T> work) {
        Started<T> done = start(work);
        giveBack(done.session);
        return done.result;
    }

    /** Takes a session that is closed, or outside a transaction. */
    void giveBack(Session session) {
        if (session.isClosed()) {
            primary.failed(session);
        } else {
            idle.addFirst(session);
        }
        if (closed) {
            discardIdle();
        }
    }

    /** Takes a session in a read-only transaction. That ends with the session's next statement, which saves a round trip. */
    void giveBackReading(Session session) {
        session.rollbackLater();
        giveBack(session);
        if (isSweepDue.compareAndSet(false, true)) {
            SOON.execute(() -> {
                isSweepDue.set(false);
                idle.forEach(this::endReading);
            });
        }
    }

    /** The session leaves the pool meanwhile, so that no call waits for it if its server hangs. */
    private void endReading(Session session) {
        if (session.isRollbackDue() && idle.remove(session)) {
            session.rollbackIfDue();
            giveBack(session);
        }
    }

    @Override
    public void close() {
        closed = true;
        discardIdle();
    }

    private void discardIdle() {
        Stream.generate(idle::pollFirst).takeWhile(Objects::nonNull).forEach(Session::close);
    }
}
