// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.Output;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.config.IneffectiveSetting;

/** Makes the command's own findings, which have no kind, and prints them together with the daemon's. */
public final class Findings {
    private Findings() {}

    public static Finding ok(String check, String text) {
        return own(Level.OK, check, text, "");
    }

    public static Finding warning(String check, String text, String advice) {
        return own(Level.WARNING, check, text, advice);
    }

    public static Finding error(String check, String text, String advice) {
        return own(Level.ERROR, check, text, advice);
    }

    private static Finding own(Level level, String check, String text, String advice) {
        return new Finding("", Optional.empty(), "", level, check, text, advice, "", Optional.empty(), List.of());
    }

    public static List<Finding> of(List<IneffectiveSetting> settings) {
        return settings.stream()
                .map(setting -> warning("setting", setting.toString(), ""))
                .toList();
    }

    /** Prints the findings, and returns how the command ends. */
    public static ExitCode print(Output output, List<Finding> findings) {
        output.stream(findings.stream().map(Findings::fields).iterator(), Findings::lines);
        return findings.stream().anyMatch(finding -> finding.level() == Level.ERROR) ? ExitCode.PROBLEMS : ExitCode.OK;
    }

    private static Map<String, Object> fields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("check", finding.check());
        fields.put("status", (finding.level() == Level.URGENT ? Level.WARNING : finding.level()).name());
        fields.put("detail", finding.text());
        // Whoever reads this has just run the doctor.
        boolean isHelpful = finding.advice().isEmpty() && !finding.command().startsWith("ferrohsm doctor");
        String advice = isHelpful ? finding.command() : finding.advice();
        if (!advice.isEmpty()) {
            fields.put("advice", advice);
        }
        if (finding.kind().isEmpty()) {
            return fields;
        }
        fields.put("kind", finding.kind());
        finding.slot().ifPresent(slot -> fields.put("slot", slot));
        if (!finding.subject().isEmpty()) {
            fields.put(finding.isOwnVerdict() ? "condition" : "subject", finding.subject());
        }
        if (finding.isProblem()) {
            fields.put("command", finding.command());
        }
        finding.due()
                .map(time -> Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS))
                .ifPresent(time -> fields.put("due", time.toString()));
        return fields;
    }

    private static List<String> lines(Map<String, Object> fields) {
        String line = String.format("%-8s %-14s %s", fields.get("status"), fields.get("check"), fields.get("detail"));
        return fields.containsKey("advice")
                ? List.of(line, " ".repeat(24) + "-> " + fields.get("advice"))
                : List.of(line);
    }
}
