// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ferrohsm.bridge.platform.Listener;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Host;
import org.jspecify.annotations.Nullable;

/**
 * The lifetime of a daemon that the library has started for one user (pkcs11-native/src/privatedaemon.c). Programs find it
 * by the name of its socket, and it exits when they no longer need it.
 */
final class PrivateDaemon {
    static final String LOG = ".log";
    static final String STATE = ".state";
    static final String STARTING = ".starting";
    /** Windows has no SIGTERM, so there this file asks the daemon to stop. */
    static final String STOP = ".stop";

    /** Its first log message, followed by the program that started it. */
    static final String SERVING = "serving, started by ";

    static final String SOCKET = ".sock";

    /** The time that a connected program gets to open its first session. */
    private static final double LEAST_SECONDS = 10;

    /** Only the starter and its children can reach a store in memory, so there is no point in lingering. */
    private static final double MEMORY_SECONDS = 5;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SLOW_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path socket;
    private final double linger;
    private final ServerLog log;
    /** The identities of its files when it started. */
    private final Map<Path, Object> files = new HashMap<>();

    private final Object ownLog;

    private final String configuration;

    private String published = "";
    private boolean current = true;

    /** Marks the daemon as ready. Call it once the store is open. */
    PrivateDaemon(Path socket, HsmConfig config, boolean isForFolders, String starter, ServerLog log)
            throws IOException {
        this.socket = socket;
        this.linger =
                config.storeFile().isPresent() || isForFolders ? config.daemon().lingerSeconds() : MEMORY_SECONDS;
        this.log = log;
        this.configuration = Objects.toString(config.file(), "");
        String classPath = System.getProperty("java.class.path", "");
        Path classes = Path.of(classPath.substring(classPath.lastIndexOf(File.pathSeparatorChar) + 1));
        for (Path file : List.of(socket, config.storeFile().orElse(socket), classes)) {
            files.put(file, known(file));
        }
        Durable.move(beside(socket, STARTING), beside(socket, LOG));
        this.ownLog = known(beside(socket, LOG));
        log.say(SERVING + starter);
    }

    private static Object known(Path file) throws IOException {
        Object identity = identity(file);
        if (identity == null) {
            throw new IOException(file + " disappeared while the daemon was starting");
        }
        return identity;
    }

    /**
     * Whether new clients should still use this daemon. If its store or the product has been replaced, it releases its
     * socket for a new daemon, and exits after its last session.
     */
    synchronized boolean isCurrent() {
        if (current) {
            for (Map.Entry<Path, Object> file : files.entrySet()) {
                if (!file.getValue().equals(identity(file.getKey()))) {
                    log.say(
                            file.getKey()
                                    + " is no longer the file that this daemon has open: the daemon will exit after its last session");
                    current = false;
                    removeSocket();
                    break;
                }
            }
        }
        return current;
    }

    /** Waits until nobody needs {@code server} any more, then lets it end. */
    void watch(Server server, PrivateStore store, Listener listener) {
        Thread thread = new Thread(
                () -> {
                    double since = uptime();
                    boolean served = false;
                    while (uptime() - since < idleTimeout(server, served) && !isAskedToStop()) {
                        LockSupport.parkNanos(linger < LEAST_SECONDS ? POLL_NANOS : SLOW_POLL_NANOS);
                        store.reviewPins();
                        // Most programs come and go between two polls.
                        boolean called = server.pollCalled();
                        boolean needed = store.isNeeded() || server.hasGuests();
                        served |= called;
                        if (called || needed) {
                            since = uptime();
                        }
                        publish(new PrivateDaemonState(
                                configuration,
                                server.clients(),
                                needed ? 0 : (long) Math.ceil(since + idleTimeout(server, served))));
                    }
                    removeSocket();
                    listener.stop();
                },
                "watch");
        thread.setDaemon(true);
        thread.start();
    }

    /** A pipe's name is taken while it has connections, so on Windows a daemon cannot give way and go on serving. */
    private boolean isAskedToStop() {
        return Host.isWindows() && (beside(socket, STOP).toFile().delete() || !isCurrent());
    }

    private synchronized void publish(PrivateDaemonState state) {
        String text = state.text();
        if (text.equals(published) || !ownLog.equals(identity(beside(socket, LOG)))) {
            return;
        }
        published = text;
        try {
            Files.writeString(beside(socket, STATE), text);
        } catch (IOException e) {
            log.detail("cannot write the daemon's state: " + e.getMessage());
        }
    }

    private double idleTimeout(Server server, boolean served) {
        double wanted = isCurrent() ? linger : 0;
        return served && server.isEmpty() ? wanted : Math.max(wanted, LEAST_SECONDS);
    }

    /**
     * Removes its files. Call it after the store is closed, because others treat the daemon as running while its log exists.
     */
    synchronized void leave() {
        removeSocket();
        if (ownLog.equals(identity(beside(socket, LOG)))) {
            delete(beside(socket, STATE));
            delete(beside(socket, LOG));
        }
        delete(Objects.requireNonNull(socket.getParent()));
    }

    /** Leaves the socket alone if another daemon has taken over the name. */
    private void removeSocket() {
        if (Objects.equals(files.get(socket), identity(socket))) {
            delete(socket);
        }
    }

    private void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (DirectoryNotEmptyException e) {
            // Other daemons have their sockets there.
        } catch (IOException e) {
            log.say("cannot remove " + file + ": " + e.getMessage());
        }
    }

    static Path beside(Path socket, String suffix) {
        String name = Objects.requireNonNull(socket.getFileName()).toString();
        return socket.resolveSibling(name.substring(0, name.length() - SOCKET.length()) + suffix);
    }

    private static @Nullable Object identity(Path file) {
        try {
            return Durable.identity(file);
        } catch (IOException e) {
            return null;
        }
    }

    /** Seconds since boot, on Linux including time spent suspended. */
    static double uptime() {
        try {
            return Host.isLinux()
                    ? Double.parseDouble(
                            Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0])
                    : System.nanoTime() / 1e9;
        } catch (IOException e) {
            return System.nanoTime() / 1e9;
        }
    }
}
