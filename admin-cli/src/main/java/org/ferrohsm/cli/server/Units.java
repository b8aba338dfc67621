// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Host;

/** The shipped systemd units on this machine. */
record Units(ServerSystem system) {
    static final String SOCKET = "ferrohsm.socket";
    static final String DAEMON = "ferrohsm.service";
    static final String SERVICE = "ferrohsm-serve.service";
    static final String CREDENTIAL = "ferrohsm-credential.service";
    static final String TIMER = "ferrohsm-maintain.timer";

    private static final List<String> ALL = List.of(SOCKET, DAEMON, SERVICE, "ferrohsm-maintain.service", TIMER);
    private static final Duration LONGEST_START = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(250);

    /** After {@code make install}, or from an archive, they are only in the installation. */
    List<Step> install() {
        List<String> missing = ALL.stream().filter(unit -> text(unit).isEmpty()).toList();
        if (missing.isEmpty()) {
            return List.of();
        }
        Path home = system.layout().requireVisible(Layout.installation());
        Map<Path, byte[]> files = new TreeMap<>();
        for (String unit : missing) {
            String text = TextFile.text(
                    home.resolve("share/doc/ferrohsm/deploy/systemd").resolve(unit));
            String start = "ExecStart=" + Host.launcher(home).toString().replace("%", "%%") + " ";
            files.put(
                    system.layout().units().resolve(unit),
                    text.replaceAll("ExecStart=\\S*/ferrohsm ", Matcher.quoteReplacement(start))
                            .getBytes(UTF_8));
        }
        return List.of(new Step(
                "Install the units " + String.join(", ", missing) + ".", () -> files.forEach(Disk::writePublic)));
    }

    /** Makes a unit's drop-in have just these lines. */
    List<Step> dropIn(String unit, List<String> lines) {
        Path file = system.layout().units().resolve(unit + ".d/50-server-init.conf");
        byte[] content = UnitSettings.dropIn(lines).getBytes(UTF_8);
        if (lines.isEmpty()) {
            return Files.exists(file) ? List.of(new Step("Delete " + file + ".", () -> Disk.delete(file))) : List.of();
        }
        return Disk.has(file, content)
                ? List.of()
                : List.of(new Step(
                        "Write to " + file + ":\n" + String.join("\n", lines), () -> Disk.writePublic(file, content)));
    }

    /** With its drop-ins; empty if there is no such unit. */
    String text(String unit) {
        return system.attempt("systemctl", "cat", unit).text();
    }

    boolean isEnabled(String unit) {
        return system.succeeds("systemctl", "--quiet", "is-enabled", unit);
    }

    boolean isActive(String unit) {
        return system.succeeds("systemctl", "--quiet", "is-active", unit);
    }

    boolean isOn(String unit) {
        return isEnabled(unit) && isActive(unit);
    }

    /** Nothing may open or create the store while this command does. */
    void stopAll() {
        for (String unit : List.of(TIMER, SERVICE, SOCKET, DAEMON)) {
            if (!text(unit).isEmpty()) {
                system.require("systemctl", "disable", "--now", unit);
            }
        }
    }

    /** Starts it now and at each boot. */
    void enable(String unit) {
        system.attempt("systemctl", "reset-failed", unit);
        system.require("systemctl", "enable", unit);
        control("start", unit);
    }

    /** Has systemd start or restart a unit. */
    void control(String verb, String unit) {
        system.attempt("systemctl", "reset-failed", unit);
        if (!system.succeeds("systemctl", verb, unit)) {
            throw failure(unit, "did not start");
        }
    }

    /** systemd calls the service started as soon as Java is. */
    void awaitService(URI address) {
        long start = System.nanoTime();
        while (!system.listens(address)) {
            if (!isActive(SERVICE)) {
                throw failure(SERVICE, "has ended");
            }
            if (System.nanoTime() - start > LONGEST_START.toNanos()) {
                throw failure(SERVICE, "does not listen at " + address);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Why a unit has ended, if it has failed and is not running again. */
    Optional<String> lastFailure(String unit) {
        List<String> facts = system.attempt("systemctl", "show", "--property=SubState,ExecMainStatus", unit)
                .text()
                .lines()
                .toList();
        if (!facts.contains("SubState=failed") && !facts.contains("SubState=auto-restart")) {
            return Optional.empty();
        }
        // systemd.exec(5), "Process exit codes".
        return Optional.of(
                facts.contains("ExecMainStatus=243")
                        ? unit + " cannot start, because systemd cannot load its credential: " + Credential.REMEDY
                        : String.valueOf(failure(unit, "has failed").getMessage()));
    }

    private CliException failure(String unit, String what) {
        String log = system.attempt("journalctl", "--quiet", "--output=cat", "--lines=3", "_SYSTEMD_UNIT=" + unit)
                .text();
        return new CliException(
                ExitCode.DAMAGED,
                unit + " " + what + (log.isEmpty() ? "" : ", and last said: " + log.replace('\n', ' '))
                        + " (see `journalctl -u " + unit + "`)");
    }
}
