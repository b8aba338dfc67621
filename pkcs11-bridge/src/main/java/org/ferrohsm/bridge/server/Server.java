// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ferrohsm.bridge.platform.Accounts;
import org.ferrohsm.bridge.platform.UnixListener;
import org.ferrohsm.bridge.platform.UnixStream;
import org.ferrohsm.core.boot.DaemonSettings;
import org.jspecify.annotations.Nullable;

/** Accepts connections and gives each a thread. */
final class Server {
    private static final long FULL_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    /** In which calls that are running when the server stops may end. */
    private static final int GRACE_SECONDS = 20;

    private record Terms(DaemonSettings settings, AllowList allowed) {}

    private final UnixListener listener;
    private final Accounts accounts;
    private final Connection.Surroundings around;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    /** Keeps threads for clients to come: who connects waits for theirs. */
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "client");
        thread.setDaemon(true);
        return thread;
    });

    private final BooleanSupplier open;
    private final AtomicBoolean callerLeft = new AtomicBoolean();
    private volatile Terms terms;

    Server(UnixListener listener, Accounts accounts, DaemonSettings settings, Connection.Surroundings around) {
        this(listener, accounts, settings, around, () -> true);
    }

    /** The same, for a daemon that asks {@code open} for each new client whether it still takes one. */
    Server(
            UnixListener listener,
            Accounts accounts,
            DaemonSettings settings,
            Connection.Surroundings around,
            BooleanSupplier open) {
        this.open = open;
        this.listener = listener;
        this.accounts = accounts;
        this.around = around;
        this.terms = new Terms(settings, new AllowList(settings.allow(), settings.officers(), accounts));
    }

    /** Other terms for those who connect from now on. */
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

    /** Serves until {@link UnixListener#stop}, then ends all connections when their calls are answered. */
    void run() {
        UnixStream stream = accept();
        while (stream != null) {
            Terms now = terms;
            if (!open.getAsBoolean()) {
                stream.close();
            } else if (connections.size() < now.settings().connections()) {
                start(new Connection(stream, now.allowed(), now.settings(), around));
            } else {
                around.log().say("refused a connection: there are " + connections.size() + "; see daemon.connections");
                stream.close();
            }
            stream = accept();
        }
        connections.forEach(Connection::stop);
        if (!ended(GRACE_SECONDS)) {
            connections.forEach(Connection::abort);
            ended(GRACE_SECONDS);
        }
    }

    /** Where memory or threads have run out, one client is turned away and the others go on. */
    private void start(Connection connection) {
        connections.add(connection);
        try {
            threads.execute(() -> {
                try {
                    connection.run();
                } catch (OutOfMemoryError e) {
                    around.log().say("ended a connection for lack of memory");
                } finally {
                    leave(connection);
                }
            });
        } catch (OutOfMemoryError e) {
            connection.close();
            leave(connection);
            around.log().say("refused a connection: " + e.getMessage());
            LockSupport.parkNanos(FULL_PAUSE);
        }
    }

    private synchronized void leave(Connection connection) {
        if (connection.pollCalled()) {
            callerLeft.set(true);
        }
        connections.remove(connection);
        notifyAll();
    }

    /** Descriptors that ran out come back when clients leave. */
    private @Nullable UnixStream accept() {
        while (true) {
            try {
                return listener.accept();
            } catch (IOException e) {
                around.log().say(String.valueOf(e.getMessage()));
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
