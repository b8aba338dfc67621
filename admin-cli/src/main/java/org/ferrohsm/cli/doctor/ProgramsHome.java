// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.boot.DaemonStatus;
import org.ferrohsm.platform.Host;
import org.jspecify.annotations.Nullable;

/** Where programs with the PKCS#11 library find the tokens, as {@code ferrohsm daemon --status} says it. */
public final class ProgramsHome {
    private static final String CHECK = "programs";

    private final @Nullable Path launcher;
    private final Map<String, String> environment;

    /** In the tree at {@code home}, null if the command was not started by its launcher. */
    public ProgramsHome(@Nullable String home, Map<String, String> environment) {
        this.launcher = home == null ? null : Host.launcher(Path.of(home));
        this.environment = environment;
    }

    /** Everything found. */
    public List<Finding> findings() {
        if (launcher == null || !Files.isExecutable(launcher)) {
            return List.of();
        }
        try {
            ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "daemon", "--status");
            builder.environment().clear();
            builder.environment().putAll(environment);
            Process status =
                    builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            List<String> lines = new String(status.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            status.waitFor();
            return lines.stream().map(ProgramsHome::finding).toList();
        } catch (IOException e) {
            return List.of(Findings.error(
                    CHECK, "cannot run " + launcher + ": " + e.getMessage(), "reinstall FerroHSM: make install"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static Finding finding(String line) {
        if (line.startsWith(DaemonStatus.INTERNAL_ERROR)) {
            return Findings.warning(
                    CHECK, line, "that is a bug in FerroHSM, or a lack of memory: please report it with that file");
        }
        if (!Host.isLinux()
                && (line.startsWith(DaemonStatus.FAILED_START) || line.contains(" " + DaemonStatus.NOWHERE))) {
            return Findings.warning(CHECK, line, "until that is solved, only the command and the Java provider work");
        }
        return line.startsWith(DaemonStatus.FAILED_START)
                ? Findings.warning(
                        CHECK,
                        line,
                        "until that is solved, programs run Java themselves; see docs/operate/daemon.md, \"Where Java"
                                + " cannot start\"")
                : Findings.ok(CHECK, line);
    }
}
