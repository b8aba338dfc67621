// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ferrohsm.audit.failure.FailureLog;
import org.ferrohsm.audit.failure.RateLimit;
import org.ferrohsm.bridge.limit.User;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.ClientStream;
import org.ferrohsm.bridge.platform.Listener;
import org.ferrohsm.bridge.platform.Peer;
import org.ferrohsm.core.boot.DaemonSettings;
import org.ferrohsm.core.session.Caller;
import org.jspecify.annotations.Nullable;

/** Accepts connections and gives each a thread. */
final class Server {
    private static final String ACCEPTING = "accepting connections";
    private static final long FULL_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    /** How long running calls get to finish when the server stops. */
    private static final int GRACE_SECONDS = 20;

    /** How many refused connections are drained at once, and for how long. */
    private static final int STRANGERS = 64;

    private static final int STRANGER_SECONDS = 5;

    /** Tells who has connected. */
    @FunctionalInterface
    interface Peers {
        Peer of(ClientStream stream) throws IOException;
    }

    private record Terms(DaemonSettings settings, AllowList allowed) {}

    private final Listener listener;
    private final Accounts accounts;
    private final Connection.Surroundings around;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    /** Reuses threads, because a new client would have to wait for one to be created. */
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "client");
        thread.setDaemon(true);
        return thread;
    });

    private final BooleanSupplier open;
    private final AtomicBoolean callerLeft = new AtomicBoolean();
    private final Peers peers;
    private final Semaphore strangers = new Semaphore(STRANGERS);

    /** Clients can cause as many refusals as they like. */
    private final RateLimit refusals;

    private volatile Terms terms;

    Server(Listener listener, Accounts accounts, DaemonSettings settings, Connection.Surroundings around) {
        this(listener, accounts, settings, around, () -> true, ClientStream::peer);
    }

    /** The same, asking {@code open} before it accepts each client. */
    Server(
            Listener listener,
            Accounts accounts,
            DaemonSettings settings,
            Connection.Surroundings around,
            BooleanSupplier open,
            Peers peers) {
        this.peers = peers;
        this.refusals = new RateLimit(1, Duration.ofSeconds(1), around.nanoTime());
        this.open = open;
        this.listener = listener;
        this.accounts = accounts;
        this.around = around;
        this.terms = new Terms(settings, new AllowList(settings.allow(), settings.officers(), accounts));
    }

    DaemonSettings settings() {
        return terms.settings;
    }

    /** Applies new settings to future connections. */
    void change(DaemonSettings settings) {
        terms = new Terms(settings, new AllowList(settings.allow(), settings.officers(), accounts));
    }

    /** Whether a call is running, or one has come since this was last asked. */
    boolean pollCalled() {
        boolean called = callerLeft.getAndSet(false);
        for (Connection connection : connections) {
            called |= connection.pollCalled() || connection.isCalling();
        }
        return called;
    }

    /** The processes that are connected. */
    List<Long> clients() {
        return connections.stream()
                .map(Connection::process)
                .filter(pid -> pid != 0)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether root is connected to another user's daemon, and could not start it again. */
    boolean hasGuests() {
        return connections.stream().anyMatch(connection -> connection.isOfAnother(accounts.own()));
    }

    /** Whether nobody is connected. */
    boolean isEmpty() {
        return connections.isEmpty();
    }

    /** Serves until {@link Listener#stop}, then ends all connections when their calls are answered. */
    void run() {
        ClientStream stream = accept();
        while (stream != null) {
            try {
                admit(stream);
            } catch (IOException | OutOfMemoryError e) {
                // One client is turned away, and the others go on.
                stream.close();
                around.debug().dropped(ACCEPTING, e);
                refused("a connection: " + e.getMessage());
                LockSupport.parkNanos(FULL_PAUSE);
            }
            stream = accept();
        }
        connections.forEach(Connection::stop);
        if (!ended(GRACE_SECONDS)) {
            connections.forEach(Connection::abort);
            ended(GRACE_SECONDS);
        }
    }

    private void admit(ClientStream stream) throws IOException {
        Terms now = terms;
        Peer peer = peers.of(stream);
        if (!open.getAsBoolean()) {
            stream.close();
        } else if (!now.allowed().permits(peer)) {
            refused("process " + peer.pid() + " of user " + peer.uid() + ": see daemon.allow");
            turnAway(stream);
        } else if (connections.size() >= now.settings().connections()) {
            refused("a connection: there are " + connections.size() + "; see daemon.connections");
            stream.close();
        } else {
            Caller.Privilege privilege = now.allowed().privilege(peer);
            User user = around.users().of(peer.uid(), privilege);
            if (user.connect()) {
                start(new Connection(stream, peer, privilege, user, now.settings(), around));
            } else {
                refused("a connection of user " + peer.uid() + ": see daemon.user.connections");
                stream.close();
            }
        }
    }

    /** Drains the client's first bytes, so that it sees a clean close. A reset would suggest that the daemon has failed. */
    private void turnAway(ClientStream stream) {
        if (!strangers.tryAcquire()) {
            stream.close();
            return;
        }
        execute(
                () -> {
                    try {
                        stream.timeout(STRANGER_SECONDS);
                        stream.receive(ByteBuffer.allocateDirect(1));
                    } catch (IOException e) {
                        around.log().detail("closed a connection: " + e.getMessage());
                    }
                },
                () -> {
                    stream.close();
                    strangers.release();
                });
    }

    private void refused(String what) {
        if (refusals.tryAcquire()) {
            around.log().say("refused " + what);
        } else {
            around.log().detail("refused " + what);
        }
    }

    private void start(Connection connection) {
        connections.add(connection);
        execute(connection, () -> leave(connection));
    }

    /** Runs {@code cleanup} after the task, or at once if no thread can be made for it. */
    private void execute(Runnable task, Runnable cleanup) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } finally {
                    cleanup.run();
                }
            });
        } catch (OutOfMemoryError e) {
            cleanup.run();
            throw e;
        }
    }

    private synchronized void leave(Connection connection) {
        if (connection.pollCalled()) {
            callerLeft.set(true);
        }
        connection.close();
        connections.remove(connection);
        notifyAll();
    }

    /** Running out of descriptors is temporary: they are freed as clients leave. */
    private @Nullable ClientStream accept() {
        FailureLog failures = around.host().config().failures();
        while (true) {
            try {
                ClientStream accepted = listener.accept();
                failures.succeeded(ACCEPTING);
                return accepted;
            } catch (IOException | OutOfMemoryError e) {
                failures.failed(ACCEPTING, e);
                LockSupport.parkNanos(FULL_PAUSE);
            }
        }
    }

    private synchronized boolean ended(int seconds) {
        long end = around.nanoTime().getAsLong() + TimeUnit.SECONDS.toNanos(seconds);
        try {
            long left = end - around.nanoTime().getAsLong();
            while (!connections.isEmpty() && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = end - around.nanoTime().getAsLong();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return connections.isEmpty();
    }
}
