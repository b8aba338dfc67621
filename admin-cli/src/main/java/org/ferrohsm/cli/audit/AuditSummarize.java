// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.audit.disclosure.Claims;
import org.ferrohsm.audit.disclosure.Summarizer;
import org.ferrohsm.audit.disclosure.Summary;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.tally.Counter;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit summarize}. */
@Command(name = "summarize", description = "writes totals of a period, with a proof that shows nothing else")
public final class AuditSummarize extends Verb {
    @Option(
            names = "--show",
            paramLabel = "COUNTER",
            split = ",",
            description = "a total to show, as OPERATION[/TAG]:OUTCOME, e.g. SIGN/release:approved. The outcomes are"
                    + " approved, plain, failed, emergency and leases")
    List<String> shown = new ArrayList<>();

    @Option(
            names = "--at-most",
            paramLabel = "COUNTER=N",
            split = ",",
            description = "prove a bound without showing the total, e.g. LOGIN:failed=100")
    List<String> bounded = new ArrayList<>();

    @Mixin
    PeriodOptions period = new PeriodOptions();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "write to this new file")
    Path out = Path.of("");

    AuditSummarize(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<Counter> counters = shown.stream().map(AuditSummarize::counter).toList();
        Map<Counter, Long> bounds = bounds();
        if (counters.isEmpty() && bounds.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "say what to prove, with --show or --at-most");
        }
        OutputFile.requireWritable(out);
        period.readAnchored(invocation, (log, anchors) -> {
            Summarizer totals = new Summarizer(log, period.since(), period.until(), anchors, new SecureRandom());
            List<Summary> written = new ArrayList<>();
            OutputFile.write(out, false, text -> written.add(totals.write(counters, bounds, text)));
            Stream.concat(counters.stream(), bounds.keySet().stream())
                    .map(Counter::line)
                    .distinct()
                    .filter(line -> !line.tag().isEmpty() && !totals.has(line))
                    .forEach(line ->
                            invocation.remark("The period has no record of " + line + ": check the tag's spelling."));
            report(written.get(0));
        });
        return ExitCode.OK;
    }

    private void report(Summary summary) {
        Map<String, Object> fields = period.report(invocation, summary.period());
        fields.putAll(fields(summary.claims(), summary.sentences()));
        fields.put("file", out.toString());
        List<String> lines =
                new ArrayList<>(List.of("Wrote " + out + ". It proves, " + PeriodOptions.span(summary.period()) + ":"));
        summary.sentences().forEach(sentence -> lines.add("- " + sentence));
        summary.period().lostRecords().ifPresent(lines::add);
        summary.earlierLeases().ifPresent(lines::add);
        invocation.output().statement(lines, fields);
    }

    static Map<String, Object> fields(Claims claims, List<String> sentences) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("totals", byName(claims.totals()));
        fields.put("atMost", byName(claims.bounds()));
        fields.put("sentences", sentences);
        return fields;
    }

    private static Map<String, Long> byName(Map<Counter, Long> counts) {
        Map<String, Long> named = new LinkedHashMap<>();
        counts.forEach((counter, count) -> named.put(counter.toString(), count));
        return named;
    }

    private Map<Counter, Long> bounds() {
        Map<Counter, Long> bounds = new LinkedHashMap<>();
        for (String text : bounded) {
            String[] parts = text.split("=", 2);
            if (parts.length < 2 || !parts[1].strip().matches("[0-9]{1,18}")) {
                throw new CliException(
                        ExitCode.USAGE,
                        "--at-most " + PlainText.quoted(text) + " needs a number, as in LOGIN:failed=100");
            }
            bounds.merge(counter(parts[0]), Long.valueOf(parts[1].strip()), Math::min);
        }
        return bounds;
    }

    /** An operation that no record can have would give a true and useless 0. */
    private static Counter counter(String typed) {
        String text = typed.strip().toLowerCase(Locale.ROOT);
        String operation = text.split("[/:]", 2)[0].toUpperCase(Locale.ROOT);
        if (Stream.of(AuditAction.values()).noneMatch(action -> action.name().equals(operation))) {
            throw new CliException(
                    ExitCode.USAGE,
                    PlainText.quoted(typed)
                            + " does not begin with an operation of the log, such as SIGN, DECRYPT or LOGIN");
        }
        return Counter.parse(operation + text.substring(operation.length()))
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        PlainText.quoted(typed)
                                + " is not a counter: write OPERATION:OUTCOME or OPERATION/TAG:OUTCOME, with"
                                + " approved, plain, failed, emergency or leases"));
    }
}
