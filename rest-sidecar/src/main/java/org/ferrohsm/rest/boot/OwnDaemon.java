// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ferrohsm.client.daemon.ServiceDaemonFolders;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.jspecify.annotations.Nullable;

/** The daemon that the service starts if the machine has none, so that keys are never in the process that speaks HTTP. */
final class OwnDaemon implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;
    private static final long POLL_MILLIS = 50;

    /**
     * Ends the daemon when our end of its standard input closes, even if we are killed. Ctrl-C is left to us, so that running
     * requests can finish first.
     */
    private static final String SUPERVISED =
            "trap '' INT; exec 3<&0; (read -r _ <&3; kill $$) >/dev/null 2>&1 & exec \"$@\"";

    private final Path folder;
    private final ProcessBuilder command;
    private @Nullable Process process;
    private boolean closed;

    OwnDaemon(Path launcher, String store, Map<String, String> environment) throws IOException {
        folder = new ServiceDaemonFolders(store).create();
        command = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        SUPERVISED,
                        "sh",
                        launcher.toString(),
                        "daemon",
                        "--socket",
                        socket().toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().putAll(environment);
        command.environment().remove("NOTIFY_SOCKET");
    }

    /** Whether no other daemon is meant. As for other programs, a store that is named wins over a daemon that is not. */
    static boolean isNeeded(ConfigValues config, Map<String, String> environment) {
        if (config.value(ConfigKey.MODE).equals("daemon") || config.isSet(ConfigKey.DAEMON_SOCKET)) {
            return false;
        }
        return !environment.getOrDefault("FERROHSM_STORE", "").isEmpty()
                || config.value(ConfigKey.MODE).equals("embedded")
                || config.daemonSockets().stream().noneMatch(Files::exists);
    }

    Path socket() {
        return ServiceDaemonFolders.socketIn(folder);
    }

    /** Starts the daemon unless it is running, and waits until it listens. */
    synchronized void ensureRunning() throws IOException, InterruptedException {
        if (closed || (process != null && process.isAlive())) {
            return;
        }
        Files.deleteIfExists(socket());
        Process started = command.start();
        process = started;
        long began = System.nanoTime();
        while (!Files.exists(socket())) {
            if (started.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)
                    || System.nanoTime() - began > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw new IOException("the daemon did not start: run `ferrohsm doctor`");
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (process != null) {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.delete(folder);
    }
}
