// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.platform.Host;

/**
 * What a private daemon publishes beside its socket for {@code ferrohsm daemon --status}. Asking over the socket would count
 * as a use and keep the daemon running.
 *
 * @param configuration the file that it has read, empty if none
 * @param clients the processes that are connected
 * @param exitsAt the machine's uptime in seconds at which it exits; 0 while it is in use
 */
record PrivateDaemonState(String configuration, List<Long> clients, long exitsAt) {
    /** Empty if the file is missing or being written. */
    static Optional<PrivateDaemonState> read(Path file) {
        try {
            String[] lines = Files.readString(file).split("\n", 3);
            if (lines.length < 3) {
                return Optional.empty();
            }
            List<Long> clients = Stream.of(lines[1].split(" "))
                    .filter(word -> !word.isEmpty())
                    .map(Long::valueOf)
                    .toList();
            return Optional.of(new PrivateDaemonState(lines[2], clients, Long.parseLong(lines[0])));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The content of the file. */
    String text() {
        return exitsAt + "\n" + clients.stream().map(String::valueOf).collect(Collectors.joining(" ")) + "\n"
                + configuration;
    }

    /** One line for people, at this uptime. */
    String describe(double uptime) {
        String names = clients.stream().map(PrivateDaemonState::name).collect(Collectors.joining(", "));
        boolean knowsClients = Host.isLinux() || Host.isWindows();
        return "Configuration: " + (configuration.isEmpty() ? "the defaults" : configuration)
                + (knowsClients ? "; clients: " + (names.isEmpty() ? "none" : names) : "")
                + (exitsAt == 0 ? "; in use" : "; idle, exits in " + Math.max(0, Math.round(exitsAt - uptime)) + " s");
    }

    private static String name(long process) {
        try {
            // A program chooses its own name, and this one goes to a terminal.
            String name = Host.isLinux()
                    ? Files.readString(Path.of("/proc/" + process + "/comm"))
                    : ProcessHandle.of(process)
                            .flatMap(found -> found.info().command())
                            .map(program -> new File(program).getName())
                            .orElse("");
            return name.strip().replaceAll("\\p{C}", "?") + "[" + process + "]";
        } catch (IOException e) {
            return "[" + process + "]";
        }
    }
}
