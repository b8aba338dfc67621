// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.admin.Maintenance.Outcome;
import org.ferrohsm.core.admin.Maintenance.Step;
import picocli.CommandLine.Command;

/** {@code maintain}. */
@Command(
        name = "maintain",
        description = {
            "does a server's daily work, without a PIN: checks and anchors the log, archives it when due, and tries the backups",
            "It then lists what is left to a person, with the command for each.",
            "It ends with 0 if no step has failed. Otherwise it ends with 15 or, for a damaged"
                    + " log, as `audit verify` does."
        })
final class Maintain implements Callable<Integer> {
    private final Invocation invocation;

    Maintain(Invocation invocation) {
        this.invocation = invocation;
    }

    @Override
    public Integer call() {
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            Maintenance done = hsm.admin().store().maintain();
            boolean isOk = done.steps().stream().noneMatch(step -> step.outcome() == Outcome.FAILED);
            List<String> lines = new ArrayList<>();
            List<Map<String, Object>> steps = new ArrayList<>();
            for (Step step : done.steps()) {
                String outcome = step.outcome().name().toLowerCase(Locale.ROOT);
                lines.add(String.format(Locale.ROOT, "%-8s %s: %s", outcome, step.name(), step.text()));
                steps.add(new TreeMap<>(Map.of("name", step.name(), "outcome", outcome, "text", step.text())));
            }
            List<Map<String, Object>> findings = new ArrayList<>();
            for (FindingOperations.Finding finding : hsm.admin().findings().examine(Optional.empty())) {
                if (finding.isProblem()) {
                    String remedy = finding.advice().contains(finding.command())
                            ? finding.advice()
                            : (finding.advice().isEmpty() ? "" : finding.advice() + ": ") + "`" + finding.command()
                                    + "`";
                    lines.add(String.format(
                            Locale.ROOT, "%-8s %s: %s; %s", "to do", finding.kind(), finding.text(), remedy));
                    findings.add(new TreeMap<>(
                            Map.of("kind", finding.kind(), "text", finding.text(), "command", finding.command())));
                }
            }
            invocation
                    .output()
                    .statement(lines, new TreeMap<>(Map.of("ok", isOk, "steps", steps, "findings", findings)));
            return done.damage() != 0 ? (int) done.damage() : (isOk ? ExitCode.OK : ExitCode.PROBLEMS).code();
        }
    }
}
