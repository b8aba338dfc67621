// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.cli.command.ConfiguredAnchors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LogFiles;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.compliance.archive.Draft;
import org.ferrohsm.cli.compliance.collect.Collector;
import org.ferrohsm.cli.compliance.collect.OpenToken;
import org.ferrohsm.cli.compliance.collect.Rehearsal;
import org.ferrohsm.cli.compliance.collect.Sbom;
import org.ferrohsm.cli.compliance.collect.Scope;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Status;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.cli.compliance.report.Controls;
import org.ferrohsm.cli.compliance.report.Report;
import org.ferrohsm.cli.input.TimeText;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.Machine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code compliance collect}. */
@Command(
        name = "collect",
        description = {
            "writes a signed archive with evidence for an audit, a list of controls and a report",
            "The exit code is 0 whenever the archive was written, also if checks are not met."
        })
public final class ComplianceCollect extends Verb {
    private static final Duration YEAR = Duration.ofDays(365);

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "the new ZIP file")
    Path out = Path.of("");

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "events from this day in UTC, e.g. 2026-01-01 (default: 365 days before --until, or when the log began)")
    @Nullable
    String since;

    @Option(names = "--until", paramLabel = "TIME", description = "events before this day in UTC (default: now)")
    @Nullable
    String until;

    @Mixin
    TokenPins pins = new TokenPins();

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description =
                    "also read the records that `audit prune` moved to this file, or to this folder of archives; oldest first")
    List<Path> archives = new ArrayList<>();

    @Option(
            names = "--rehearsal",
            paramLabel = "FILE",
            description =
                    "what `audit prove` wrote for the record RESTORE, in a store that was restored as a rehearsal")
    List<Path> rehearsals = new ArrayList<>();

    @Option(
            names = "--sbom",
            paramLabel = "FILE",
            description = "the release's SBOM, to compare with the installed jars")
    @Nullable
    Path sbom;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "the log's verification key (default: the one in audit.key.folder, if it is still there)")
    @Nullable
    Path key;

    @Option(
            names = "--anchor",
            paramLabel = "FILE",
            description =
                    "checkpoints that were kept elsewhere, oldest first, or a clone of a git anchor; configured file and git anchors are read anyway")
    List<Path> anchors = new ArrayList<>();

    @Option(
            names = "--checkpoint-keys",
            paramLabel = "FILE",
            description = "the keys that must have signed the log's checkpoints (default: those that the log names)")
    @Nullable
    Path checkpointKeys;

    ComplianceCollect(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        NewFile.requireNew(out);
        Collector.Inputs inputs = new Collector.Inputs(
                new AuditEvidence(key, checkpointKeys, anchors),
                archives,
                rehearsals.stream().map(Rehearsal::read).toList(),
                Optional.ofNullable(sbom).map(Sbom::read));
        Instant now = Machine.clock().instant();
        Instant end = until == null ? now : Collections.min(List.of(time("--until", until), now));
        Instant start = since == null ? end.minus(YEAR) : time("--since", since);
        if (!start.isBefore(end) || start.isBefore(Instant.EPOCH)) {
            throw new CliException(ExitCode.USAGE, "--since must be after 1969, in the past, and before --until");
        }
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            // Whoever is no officer is refused here, before a PIN is tried.
            long firstOwnRecord = hsm.admin().audit().summary().last().orElse(-1L) + 1;
            List<Token> tokens = hsm.tokens();
            if (tokens.isEmpty() && hsm.damagedSlots().isEmpty()) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "the store has no tokens, so there is nothing to collect: check `ferrohsm store status`");
            }
            List<OpenToken> open = OpenToken.of(hsm, tokens, pins.logIn(invocation, hsm, tokens));
            List<Runnable> summary = new ArrayList<>();
            NewFile.writeBytes(out, true, zip -> {
                try (Draft draft = new Draft(out);
                        ProgressBar bar = new ProgressBar(invocation, "records")) {
                    Scope scope = new Scope(draft, new Assessment(draft), start, since != null, end, now);
                    Collector.Origin origin = new Collector(
                                    hsm,
                                    scope,
                                    ConfiguredAnchors.of(invocation, hsm.admin().audit()))
                            .collect(open, firstOwnRecord, inputs, bar);
                    Controls.write(draft, scope.assessment());
                    Report.write(scope, origin);
                    draft.write(
                            digest -> hsm.admin()
                                    .audit()
                                    .recordEvidence(digest, origin.since().toEpochMilli(), end.toEpochMilli()),
                            zip);
                    summary.add(() -> print(scope.assessment(), origin, end));
                }
            });
            summary.forEach(Runnable::run);
        }
        return ExitCode.OK;
    }

    private static Instant time(String option, String text) {
        try {
            return TimeText.parse(text, Machine.clock(), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, option + " " + e.getMessage());
        }
    }

    private void print(Assessment assessment, Collector.Origin origin, Instant end) {
        List<String> lines = new ArrayList<>(List.of("Wrote " + out + ". " + Report.headline(assessment) + "."));
        lines.add("Its period is from " + Words.minute(origin.since()) + " to " + Words.minute(end) + ".");
        for (Status status : List.of(Status.NOT_MET, Status.NOT_SEEN)) {
            for (Check check : assessment.with(status)) {
                List<Assessment.Shortfall> findings = assessment.findings(check);
                long more = findings.size() - 1 + assessment.unlisted(check);
                lines.add("%-8s  %-20s  %s%s"
                        .formatted(
                                status,
                                check,
                                findings.stream()
                                        .map(Assessment.Shortfall::text)
                                        .findFirst()
                                        .orElse(""),
                                more > 0 ? " (and " + more + " more)" : ""));
            }
        }
        lines.add("Unpack it, and open report.html in a browser.");
        Map<String, Object> checks = new LinkedHashMap<>();
        Arrays.stream(Check.values())
                .forEach(check ->
                        checks.put(check.toString(), assessment.status(check).toString()));
        invocation
                .output()
                .statement(
                        lines,
                        new TreeMap<>(Map.of(
                                "file",
                                out.toString(),
                                "since",
                                origin.since().toString(),
                                "until",
                                end.toString(),
                                "missing",
                                origin.extent().missing(),
                                "checks",
                                checks)));
    }
}
