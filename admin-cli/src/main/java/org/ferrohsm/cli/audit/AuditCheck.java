// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.audit.disclosure.Disclosure;
import org.ferrohsm.audit.disclosure.Period;
import org.ferrohsm.audit.disclosure.Pinning;
import org.ferrohsm.audit.disclosure.ProofException;
import org.ferrohsm.audit.disclosure.ProofReader;
import org.ferrohsm.audit.disclosure.Samples;
import org.ferrohsm.audit.disclosure.Summary;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.AuditInputs;
import org.ferrohsm.audit.verify.Evidence;
import org.ferrohsm.cli.command.ConfiguredAnchors;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.anchor.SeenCheckpoints;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code audit check}. */
@Command(
        name = "check",
        description = {
            "checks a disclosure, its samples or a summary; needs no store",
            "The exit code is 0 if the file proves what it says, and 10 if it does not. Read its reservations too."
        })
public final class AuditCheck extends Verb {
    private static final List<String> LIMITS = List.of(
            "This shows what the log committed to each day, not that the program wrote the truth then.",
            "Uses can be removed until an anchor has a checkpoint of them, and all dates are those of the store's clock.",
            "A crash can lose counts of failures, and a store that was restored from a backup has another log.",
            "The file also tells each day's number of records, and when and on which node each tally was written.",
            "A quantum computer could forge a summary, but not open one.");

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "a summary, or a disclosure and files of samples from it")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--checkpoint-keys",
            required = true,
            paramLabel = "FILE",
            description = "the log's keys: the output of `audit checkpoint --keys`")
    Path keys = Path.of("");

    @Option(
            names = "--anchor",
            paramLabel = "FILE",
            description =
                    "checkpoints that were kept elsewhere, or a clone of a git anchor, which show that the tallies were not"
                            + " written later; configured anchors are read too")
    List<Path> anchors = new ArrayList<>();

    @Option(names = "--sample", paramLabel = "N", description = "draw N rows of a disclosure at random")
    int count;

    private final List<String> lines = new ArrayList<>();
    private final List<String> lost = new ArrayList<>();
    private final Map<String, Object> fields = new LinkedHashMap<>(Map.of("ok", true));

    AuditCheck(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (count < 0 || count > Samples.MOST) {
            throw new CliException(ExitCode.USAGE, "--sample takes a number up to " + Samples.MOST);
        }
        try {
            AnchorCopies copies = ConfiguredAnchors.withoutStore(invocation);
            copies.use(new AuditEvidence(null, keys, anchors), files, inputs -> check(inputs, copies));
        } catch (ProofException e) {
            return refuse(String.valueOf(e.getMessage()));
        }
        if (!lost.isEmpty()) {
            return refuse(String.join(" ", lost).replaceFirst("\\.$", ""));
        }
        invocation.output().statement(lines, fields);
        return ExitCode.OK;
    }

    private ExitCode refuse(String why) {
        invocation.output().statement("REFUSED: " + why + ".", Map.of("ok", false, "detail", why));
        return ExitCode.INVALID;
    }

    private boolean check(AuditInputs inputs, AnchorCopies copies) {
        List<AnchorCopies.Unread> unread = copies.unread();
        Evidence evidence = inputs.evidence();
        List<ProofReader> all =
                inputs.exports().stream().map(input -> open(input, evidence)).toList();
        List<ProofReader> whole =
                all.stream().filter(file -> !file.kind().equals(Samples.KIND)).toList();
        boolean isDisclosure = whole.size() == 1 && whole.get(0).kind().equals(Disclosure.KIND);
        if (!isDisclosure && !whole.isEmpty() && all.size() > 1) {
            throw new CliException(ExitCode.USAGE, "check one summary or one disclosure at a time");
        }
        if ((count > 0 && !isDisclosure) || (!anchors.isEmpty() && whole.isEmpty())) {
            throw new CliException(
                    ExitCode.USAGE, "--sample needs a disclosure, and --anchor a disclosure or a summary");
        }
        if (all.stream().map(ProofReader::log).distinct().count() > 1) {
            throw new CliException(ExitCode.INVALID, "the files are from different logs");
        }
        fields.put("log", all.get(0).log().toString());
        List<Samples.Sample> samples = all.stream()
                .filter(file -> !whole.contains(file))
                .flatMap(file -> Samples.check(file).stream())
                .toList();
        if (whole.isEmpty()) {
            show(samples, "in the log. Add the disclosure to see that they fit it");
            return true;
        }
        ProofReader file = whole.get(0);
        Period period;
        if (isDisclosure) {
            period = disclosure(file, samples);
            conclude(period, pin(period, file, evidence), period.earlierLeases(), unread);
        } else {
            Summary summary = Summary.check(file);
            period = summary.period();
            Pinning.Pinned pinned = pin(period, file, evidence);
            show(file, summary, pinned);
            conclude(period, pinned, summary.earlierLeases(), unread);
        }
        SeenCheckpoints.Result seen = copies.compareWithEarlierRuns(file.log(), Long.MAX_VALUE, period.forks());
        seen.remarks().forEach(invocation::remark);
        lost.addAll(seen.lost());
        lines.addAll(LIMITS);
        fields.put("limits", LIMITS);
        return true;
    }

    private static ProofReader open(AuditInputs.Input input, Evidence evidence) {
        try {
            return new ProofReader(input.name(), input.bytes(), evidence.verifier(), evidence.keys());
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + input.name() + ": " + e.getMessage());
        }
    }

    private void show(ProofReader file, Summary summary, Pinning.Pinned pinned) {
        // A sentence gets quoted alone.
        String caveat = pinned.seen() > 0 && !pinned.reservations().isEmpty() ? " (with reservations)" : "";
        List<String> sentences =
                summary.sentences().stream().map(sentence -> sentence + caveat).toList();
        lines.add("OK: log " + file.log() + " has, " + PeriodOptions.span(summary.period()) + ":");
        sentences.forEach(sentence -> lines.add("- " + sentence));
        if (summary.claims().totals().keySet().stream()
                .anyMatch(counter -> !counter.line().tag().isEmpty())) {
            lines.add("Keys count by the policy tags that they had when they were used, and not by their labels.");
        }
        fields.putAll(AuditSummarize.fields(summary.claims(), sentences));
    }

    private Period disclosure(ProofReader file, List<Samples.Sample> samples) {
        Disclosure disclosure = Disclosure.check(file, samples, count, new SecureRandom());
        String records = PeriodOptions.number(disclosure.period().records());
        String verdict = disclosure.period().lostRecords().isPresent()
                ? "OK, but records can be lost: "
                : "OK: complete: " + records + " of ";
        lines.add(verdict + records + " records of log " + file.log() + ", " + PeriodOptions.span(disclosure.period())
                + ".");
        fields.put(
                "columns", disclosure.columns().stream().map(Column::toString).toList());
        if (!samples.isEmpty()) {
            show(samples, "in the log, and " + (samples.size() == 1 ? "fits its row" : "fit their rows"));
        }
        if (count > 0) {
            showDrawn(disclosure.drawn());
        }
        return disclosure.period();
    }

    private void show(List<Samples.Sample> samples, String what) {
        lines.add("OK: " + samples.size() + (samples.size() == 1 ? " sample is " : " samples are ") + what + ":");
        samples.forEach(sample -> lines.add(AuditShow.line(AuditShow.view(sample.record()))));
        fields.put(
                "samples",
                samples.stream().map(sample -> sample.record().view()).toList());
    }

    private void showDrawn(List<Disclosure.Row> drawn) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Disclosure.Row row : drawn) {
            lines.add(row.seq() + "  " + String.join("  ", row.values().values()));
            Map<String, Object> values = new LinkedHashMap<>(Map.of("seq", row.seq()));
            row.values().forEach((column, value) -> values.put(column.toString(), value));
            rows.add(values);
        }
        fields.put("drawn", rows);
        if (!drawn.isEmpty()) {
            lines.add("Ask for these samples, and check them with the disclosure: ferrohsm audit disclose --record "
                    + drawn.stream().map(row -> Long.toString(row.seq())).collect(Collectors.joining(",")));
        }
    }

    private static Pinning.Pinned pin(Period period, ProofReader file, Evidence evidence) {
        return new Pinning(period, file, evidence.verifier(), evidence.keys()).by(evidence.files());
    }

    private void conclude(
            Period period, Pinning.Pinned pinned, Optional<String> leases, List<AnchorCopies.Unread> unread) {
        fields.putAll(PeriodOptions.fields(period));
        if (period.beginsLog()) {
            lines.add("The log began at " + PeriodOptions.time(period.since())
                    + ", and says nothing about earlier times.");
            fields.put("began", period.since().toString());
        }
        period.forks().forEach(fork -> lines.add("FORK: " + fork.sentence()));
        List<String> reservations = new ArrayList<>();
        period.lostRecords().ifPresent(reservations::add);
        if (pinned.seen() == 0) {
            reservations.add(
                    "No anchor was given, so whoever has the log's keys could have forged all of this: add --anchor.");
        } else {
            showPins(period, pinned);
            reservations.addAll(pinned.reservations());
        }
        leases.ifPresent(reservations::add);
        reservations.forEach(reservation -> lines.add("Reservation: " + reservation));
        unread.forEach(anchor -> lines.add(TextOutput.text(anchor.sentence())));
        fields.put("reservations", reservations);
        fields.putAll(AnchorFields.of(pinned.gaps(), unread));
    }

    private void showPins(Period period, Pinning.Pinned pinned) {
        lines.add("Compared " + PeriodOptions.number(pinned.matched()) + " of the "
                + Plural.of(pinned.seen(), "anchored checkpoint") + " of this log, and none contradicts the file"
                + (period.forks().isEmpty() ? "." : ", apart from those that a fork excuses."));
        if (pinned.reservations().isEmpty()) {
            lines.add("The anchor pins the tallies up to " + PeriodOptions.time(period.until())
                    + ", and got each day by the end of the next.");
        } else if (pinned.until().isAfter(period.since())) {
            lines.add("The anchor pins the tallies up to " + PeriodOptions.time(pinned.until())
                    + ", but only with the reservations below.");
        }
        fields.put("matched", pinned.matched());
        fields.put("pinnedUntil", pinned.until().toString());
        pinned.lateStart().ifPresent(day -> fields.put("anchoredSince", day.toString()));
    }
}
