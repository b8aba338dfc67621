// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ferrohsm.core.boot.DaemonStatus;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.platform.Host;

/** Where programs of this user find the tokens, and why; what {@code ferrohsm daemon --status} prints. */
final class StatusReport {
    private static final Path CONNECTED = Path.of("/proc/net/unix");

    /** As FAILURE_SECONDS in pkcs11-native/src/daemonlog.c: after that, programs try again. */
    private static final Duration FAILURE_COUNTS = Duration.ofSeconds(30);

    private final HsmConfig config;
    private final boolean storeNamed;
    private final PrivateDaemons daemons;

    StatusReport(Map<String, String> environment, PrivateDaemons daemons) {
        this.config = HsmConfig.load(environment);
        this.storeNamed = !environment.getOrDefault("FERROHSM_STORE", "").isEmpty()
                && environment.getOrDefault("FERROHSM_SOCKET", "").isEmpty();
        this.daemons = daemons;
    }

    /** The report. Its first line says where the tokens are. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("PKCS#11 programs find the tokens " + (Host.isLinux() ? place() : placeElsewhere()));
        List<PrivateDaemons.Log> running = daemons.of(config);
        for (PrivateDaemons.Log daemon : running) {
            lines.add("Process " + daemon.process() + " serves " + daemon.store() + starter(daemon)
                    + (Host.isLinux() ? "; " + connections(daemon) : "") + "; ends "
                    + config.daemon().lingerSeconds()
                    + " s after the last session (daemon.linger-seconds)");
            PrivateDaemonState.read(daemon.beside(PrivateDaemon.STATE))
                    .ifPresent(state -> lines.add(state.describe(PrivateDaemon.uptime())));
        }
        if (running.stream().noneMatch(PrivateDaemons.Log::serves)) {
            daemons.failures(config)
                    .forEach(failure ->
                            lines.add(failure(failure, Machine.clock().instant())));
        }
        daemons.traces(config).forEach(file -> lines.add(DaemonStatus.INTERNAL_ERROR + file));
        return lines;
    }

    /** Nothing tells whether the cause of an older failure still holds, so it is not given as the present state. */
    static String failure(PrivateDaemons.Log failure, Instant now) {
        Instant time = Instant.ofEpochMilli(failure.log().toFile().lastModified());
        if (Duration.between(time, now).abs().compareTo(FAILURE_COUNTS) > 0) {
            return "The next program starts a daemon anew; the attempt of " + time.truncatedTo(ChronoUnit.SECONDS)
                    + " has left " + failure.log();
        }
        int last = failure.words().size() - 1;
        return DaemonStatus.FAILED_START
                + (last < 0 ? "it ended at once" : failure.words().get(last)) + " (" + failure.log() + ")";
    }

    /** Whether programs would fail to connect. */
    boolean isBroken() {
        if (!Host.isLinux()) {
            return config.values().remote().isEmpty()
                    && !config.value(ConfigKey.MODE).equals("auto");
        }
        return usesMachineDaemon() && socket().map(StatusReport::isDead).orElse(true);
    }

    private boolean usesMachineDaemon() {
        String mode = config.value(ConfigKey.MODE);
        return mode.equals("daemon") || (!mode.equals("embedded") && socket().isPresent() && !storeNamed);
    }

    private Optional<Path> socket() {
        return config.daemonSockets().stream().filter(Files::exists).findFirst();
    }

    /** A daemon that was killed leaves its socket behind. */
    private static boolean isDead(Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return false;
        } catch (IOException e) {
            // Any other failure comes from a daemon that is busy, or serves other users.
            return e instanceof ConnectException;
        }
    }

    private String place() {
        String mode = config.value(ConfigKey.MODE);
        Optional<Path> socket = socket();
        if (mode.equals("embedded")) {
            return "in their own process: mode = embedded";
        }
        if (socket.isPresent() && isBroken()) {
            return DaemonStatus.NOWHERE + "no daemon listens at " + socket.get()
                    + "; start it again, or delete that socket";
        }
        if (mode.equals("daemon")) {
            return socket.map(path -> "in the daemon at " + path + ": mode = daemon")
                    .orElse(DaemonStatus.NOWHERE + "mode = daemon, but there is no socket at "
                            + config.daemonSockets().get(0));
        }
        if (socket.isPresent() && !storeNamed) {
            return "in the daemon at " + socket.get() + " if it serves this user, else in a private daemon";
        }
        return config.storeFile().isEmpty()
                ? "in their own process: " + config.store() + " is not a file"
                : "in a private daemon, which the first of them starts";
    }

    /** On Windows and macOS. */
    private String placeElsewhere() {
        if (isBroken()) {
            return DaemonStatus.NOWHERE + "mode = " + config.value(ConfigKey.MODE) + " needs Linux; leave it out";
        }
        return config.values()
                .remote()
                .map(file -> "on the nodes in " + file)
                .orElse("in a private daemon, which the first of them starts");
    }

    private static String starter(PrivateDaemons.Log daemon) {
        return daemon.words().stream()
                .filter(line -> line.contains(PrivateDaemon.SERVING))
                .findFirst()
                .map(line -> ", started by "
                        + line.substring(line.indexOf(PrivateDaemon.SERVING) + PrivateDaemon.SERVING.length()))
                .orElse(" (starting)");
    }

    /** The kernel lists accepted connections under the name of the socket, in state 3. */
    private static String connections(PrivateDaemons.Log daemon) {
        String socket = daemon.beside(".sock").toString();
        try {
            long count = Files.readAllLines(CONNECTED).stream()
                    .filter(line -> line.matches(".* 03 +[0-9]+ " + Pattern.quote(socket)))
                    .count();
            return count + (count == 1 ? " connection" : " connections");
        } catch (IOException e) {
            return "connections unknown";
        }
    }
}
