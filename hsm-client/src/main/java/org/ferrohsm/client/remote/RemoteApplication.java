// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Remote;
import org.jspecify.annotations.Nullable;

/** One application, which stays on its node until that fails. For many threads. */
final class RemoteApplication {
    /** While no node has its database, not every call asks them all. */
    private static final Duration BETWEEN_SEARCHES = Duration.ofSeconds(1);

    /** How long a move that is not needed waits for other threads' calls. */
    private static final Duration GRACE = Duration.ofMillis(500);

    private final Dialer dialer;
    private final Patience patience;
    private final LongSupplier nanos;
    private final ClientState state = new ClientState();
    private final Operations operations;
    private final Failover failover;
    private final Failback failback;

    /** Calls share it. A move has it alone, so it carries every answer that the program has got. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private volatile @Nullable Node node;
    private volatile boolean closed;
    private Deadline nextSearch;

    RemoteApplication(Dialer dialer, Program program, Patience patience, LongSupplier nanos) {
        this.dialer = dialer;
        this.patience = patience;
        this.nanos = nanos;
        this.operations = new Operations(nanos);
        this.failover = new Failover(dialer, program.newIntroduction(), state);
        this.failback = new Failback(dialer, program, nanos);
        this.nextSearch = Deadline.after(Duration.ZERO, nanos);
    }

    /** Whether an Init can wait for the next step of its operation. */
    boolean hold(Request request) {
        return operations.hold(request);
    }

    /** Finds the first node in one round, and throws as {@link Failover#toAny} if there is none. */
    void connectOnce() {
        Deadline limit = patience.limit(nanos);
        exclusively(limit, () -> {
            if (node == null) {
                use(failover.once(null, Deadline.after(patience.search(), nanos).orEarlier(limit), limit)
                        .orElseThrow(failover::verdict));
            }
        });
    }

    /** Gets an answer from whichever node gives one. */
    Answer deliver(Request request) {
        try {
            return new Delivery(request).run();
        } catch (HsmException e) {
            operations.abandon(request);
            // A credential that ends is a login that ends.
            throw e.fault() == Fault.PIN_INCORRECT && request.call() != Call.C_Login
                    ? Fault.USER_NOT_LOGGED_IN.because(String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    private boolean wouldLose(Node at) {
        return state.hasUnkeptObjects() || operations.areTiedTo(at.attachment().move());
    }

    /** One call on its way. */
    private final class Delivery {
        private final Request request;
        private final Deadline limit = patience.limit(nanos);
        private Deadline deadline = Deadline.after(patience.search(), nanos).orEarlier(limit);
        private boolean troubled;
        private boolean hadEarlierCredential;
        private int flags;

        Delivery(Request request) {
            this.request = request;
        }

        Answer run() {
            Node first = node;
            if (first != null) {
                keepUp(first);
            }
            while (true) {
                Node at = node;
                Answer answer = at == null ? null : attempt(at);
                if (at == null || answer == null) {
                    move(at);
                } else if (answer.isOk()) {
                    return answer;
                } else if (answer.report().has(Remote.NOT_RUN)) {
                    leave(at);
                } else if (!isBetterElsewhere(at, answer)) {
                    operations.learn(request, answer, at.attachment().move());
                    return answer;
                }
            }
        }

        /** Takes up a renewed credential, and returns from a standby. */
        private void keepUp(Node at) {
            String credential = dialer.credential();
            if (!credential.equals(at.attachment().credential())) {
                at.renew(credential, limit);
            }
            Optional<Dialer.Address> preferred = failback.from(at, () -> wouldLose(at), limit);
            if (preferred.isPresent() && acquire(lock.writeLock(), Deadline.after(GRACE, nanos))) {
                try {
                    if (at.equals(node) && !closed && !wouldLose(at)) {
                        failover.to(preferred.get(), limit).ifPresent(RemoteApplication.this::use);
                    }
                } finally {
                    lock.writeLock().unlock();
                }
            }
        }

        /** Null if the node is gone. */
        private @Nullable Answer attempt(Node at) {
            require(acquire(lock.readLock(), limit));
            Connection connection = null;
            try {
                connection = at.take(limit, () -> wouldLose(at));
                long began = nanos.getAsLong();
                Answer answer = connection == null
                        ? null
                        : exchange(connection, at.attachment().move());
                if (answer != null && troubled) {
                    // It may have waited for approval on one stopping node after another.
                    deadline = new Deadline(nanos, deadline.end() + nanos.getAsLong() - began).orEarlier(limit);
                }
                if (answer == null || !answer.isOk()) {
                    startClock();
                }
                return answer;
            } catch (IOException e) {
                if (connection != null) {
                    at.close();
                    if (e instanceof SocketTimeoutException || (e instanceof OverdueException && !wouldLose(at))) {
                        dialer.failed().add(at.address(), e);
                    }
                }
                require(!limit.hasPassed());
                startClock();
                return null;
            } finally {
                hadEarlierCredential = connection != null && at.giveBack(connection);
                lock.readLock().unlock();
            }
        }

        private Answer exchange(Connection connection, long move) throws IOException {
            try (Request sent = operations.prepare(request, move)) {
                Answer answer = connection.exchange(sent, flags, () -> false);
                if (answer.isOk()) {
                    state.learn(request, answer);
                    operations.learn(request, answer, move);
                }
                return answer;
            } catch (IOException e) {
                flags |= connection.hasSent() ? Remote.REPEAT : 0;
                throw e;
            }
        }

        /** The time that a slow call has run does not count against the search for another node. */
        private void startClock() {
            if (!troubled) {
                troubled = true;
                deadline = Deadline.after(patience.search(), nanos).orEarlier(limit);
            }
        }

        /** The node is stopping, but still serves what a move would lose. */
        private void leave(Node at) {
            exclusively(limit, () -> {
                if ((flags & Remote.STAY) == 0
                        && at.equals(node)
                        && operations.areTiedTo(at.attachment().move())) {
                    flags |= Remote.STAY;
                } else {
                    move(at);
                }
            });
        }

        private void move(@Nullable Node from) {
            flags &= ~Remote.STAY;
            exclusively(limit, () -> {
                if (Objects.equals(node, from)) {
                    if (from != null) {
                        from.close();
                    }
                    if (deadline.hasPassed()) {
                        throw failover.notReady();
                    }
                    use(failover.toAny(from, deadline, limit));
                }
            });
        }

        /** Whether the call has failed for a reason that a move has now removed. */
        private boolean isBetterElsewhere(Node at, Answer answer) {
            if (deadline.hasPassed()) {
                return false;
            }
            if (answer.report().has(Remote.UNAVAILABLE)) {
                flags |= Remote.REPEAT;
                exclusively(limit, () -> {
                    if (nextSearch.hasPassed() && !search(at)) {
                        nextSearch = Deadline.after(BETWEEN_SEARCHES, nanos);
                    }
                });
            } else if (answer.isAboutLogin()) {
                dialer.refresh();
                if (hadEarlierCredential
                        || !dialer.file().credential().equals(at.attachment().credential())) {
                    exclusively(limit, () -> search(at));
                }
            } else {
                return false;
            }
            return !at.equals(node);
        }

        /** Keeps the node, and so the session objects, unless one is ready. */
        private boolean search(Node at) {
            if (at.equals(node)) {
                failover.once(at, deadline, limit).ifPresent(RemoteApplication.this::use);
            }
            return !at.equals(node);
        }
    }

    private void exclusively(Deadline limit, Runnable work) {
        require(acquire(lock.writeLock(), limit));
        try {
            if (closed) {
                throw Fault.SESSION_CLOSED.because("the application has ended");
            }
            work.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** An interrupt is kept for the caller, and ends nothing. */
    private static boolean acquire(Lock lock, Deadline limit) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return lock.tryLock(limit.left().toNanos(), TimeUnit.NANOSECONDS);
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

    private void require(boolean inTime) {
        if (!inTime) {
            throw Fault.DEVICE_ERROR.because("no answer within "
                    + patience.call().toSeconds() + " s (remote.call-timeout); a change may still take effect");
        }
    }

    private void use(Node next) {
        Node last = node;
        if (last != null) {
            end(last, !next.welcome().resumed());
        }
        if (!next.welcome().resumed()) {
            state.moved();
        }
        operations.moved();
        failback.moved();
        node = next;
        if (closed) {
            next.close();
        }
    }

    /** A node ends an application with its last connection, unless it has session objects or operations. */
    private void end(Node last, boolean forGood) {
        boolean kept =
                state.hasSessionObjects() || operations.runAt(last.attachment().move());
        if (forGood && kept) {
            last.finish();
        } else {
            last.close();
        }
    }

    void close() {
        closed = true;
        Node last = node;
        if (last != null) {
            end(last, true);
        }
        state.clear();
        operations.clear();
    }
}
