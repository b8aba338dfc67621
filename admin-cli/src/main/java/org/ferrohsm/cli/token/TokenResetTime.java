// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.TokenOperations.TimeReport;
import org.ferrohsm.core.governance.TimeCorrection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code token reset-time}. */
@Command(
        name = "reset-time",
        description = {
            "sets the token's time back, after the machine's clock has been ahead",
            "Correct the clock first. Open requests end, and credentials that expired early are valid again."
                    + " Under a policy, the administration must approve."
        })
public final class TokenResetTime extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    @Mixin
    SoPinOption officer = new SoPinOption();

    @Option(names = "--dry-run", description = "shows what it would do, and changes nothing")
    boolean dryRun;

    TokenResetTime(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = officer.login(invocation, hsm, token);
            TimeReport report = hsm.admin().tokens().resetTime(session.handle(), dryRun);
            invocation.output().statement(lines(token, report), fields(token, report));
        }
        return ExitCode.OK;
    }

    private List<String> lines(Token token, TimeReport report) {
        List<String> lines = new ArrayList<>();
        String whose = "the time of the token with " + token.described();
        if (report.isNeeded()) {
            lines.add((dryRun ? "Dry run: it would set " : "Set ") + whose + " back from "
                    + TimeCorrection.time(report.from()) + " to " + TimeCorrection.time(report.to()) + ".");
            lines.add("Open requests that end: " + report.requests() + ".");
            section(lines, "Valid again:", report.revived());
            section(lines, "Corrected:", report.corrected());
        } else {
            lines.add("Nothing to change: " + whose + " is not ahead of the clock.");
        }
        section(lines, "Left for you:", report.remaining());
        return lines;
    }

    private static void section(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(heading);
            items.forEach(item -> lines.add("  " + item));
        }
    }

    private Map<String, Object> fields(Token token, TimeReport report) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("token", token.info().label());
        fields.put("status", !report.isNeeded() ? "unchanged" : dryRun ? "planned" : "reset");
        fields.put("from", TimeCorrection.time(report.from()));
        fields.put("to", TimeCorrection.time(report.to()));
        fields.put("requests", report.isNeeded() ? report.requests() : 0);
        fields.put("revived", report.isNeeded() ? report.revived() : List.of());
        fields.put("corrected", report.corrected());
        fields.put("remaining", report.remaining());
        return fields;
    }
}
