// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.disclosure.LogReading;
import org.ferrohsm.audit.disclosure.Period;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.CheckpointFile;
import org.ferrohsm.cli.command.ConfiguredAnchors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LogFiles;
import org.ferrohsm.cli.input.TimeText;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.PagedLog;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Which part of which log is to be disclosed or summarized. */
final class PeriodOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = UtcConverter.class,
            description = "from this day in UTC, e.g. 2026-10-01 (default: the first tally)")
    @Nullable
    Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = UtcConverter.class,
            description = "to before this day in UTC (default: now)")
    @Nullable
    Instant until;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description =
                    "also read the records that `audit prune` moved to this file, or to this folder of archives; oldest first")
    List<Path> archives = new ArrayList<>();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description = "read files that `audit export` wrote instead of the store; oldest segment first")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--anchor",
            paramLabel = "FILE",
            description = "also prove the checkpoints in this file or git clone, so that the auditor can compare them"
                    + " (default: those of the configured file and git anchors)")
    List<Path> anchors = new ArrayList<>();

    /** Tallies divide the log by UTC days. */
    static final class UtcConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return TimeText.parse(text, Machine.clock(), ZoneOffset.UTC);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    Optional<Instant> since() {
        return Optional.ofNullable(since);
    }

    Optional<Instant> until() {
        return Optional.ofNullable(until);
    }

    /** {@code update} brings a store's log up to date first; exports are taken as they are. */
    void read(Invocation invocation, Consumer<AuditOperations> update, Consumer<LogReading> work) {
        open(invocation, update, (log, audit) -> work.accept(log));
    }

    /** Tallies a store's newest records, and opens the anchors too. */
    void readAnchored(Invocation invocation, BiConsumer<LogReading, List<CheckpointFile>> work) {
        open(invocation, AuditOperations::tally, (log, audit) -> {
            AnchorCopies copies = audit.map(store -> ConfiguredAnchors.of(invocation, store))
                    .orElseGet(() -> ConfiguredAnchors.withoutStore(invocation));
            copies.use(new AuditEvidence(null, null, anchors), List.of(), inputs -> {
                work.accept(log, inputs.evidence().files());
                return true;
            });
            if (anchors.isEmpty()) {
                copies.unread().forEach(anchor -> invocation.remark(anchor.sentence()));
            }
        });
    }

    private void open(
            Invocation invocation,
            Consumer<AuditOperations> update,
            BiConsumer<LogReading, Optional<AuditOperations>> work) {
        if (since != null && until != null && !since.isBefore(until)) {
            throw new CliException(ExitCode.USAGE, "--since must be before --until");
        }
        if (!files.isEmpty()) {
            work.accept(
                    AuditService.reading(
                            Stream.concat(archives.stream(), files.stream()).toList()),
                    Optional.empty());
            return;
        }
        try (Hsm hsm = invocation.open()) {
            AuditOperations audit = hsm.admin().audit();
            update.accept(audit);
            work.accept(new AuditService(new PagedLog(audit)).readingAfter(archives), Optional.of(audit));
        }
    }

    /** Says where the file falls short of what was asked for, and returns its period for JSON. */
    Map<String, Object> report(Invocation invocation, Period period) {
        if (since != null && since.isBefore(period.since())) {
            invocation.remark("The log's tallies begin only at " + time(period.since()) + ".");
        }
        if (until != null && until.isAfter(period.until())) {
            invocation.remark("The log's tallies end at " + time(period.until()) + ".");
        }
        return fields(period);
    }

    static Map<String, Object> fields(Period period) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("since", period.since().toString());
        fields.put("until", period.until().toString());
        fields.put("tallies", period.tallies());
        fields.put("records", period.records());
        if (!period.forks().isEmpty()) {
            fields.put("forks", AnchorFields.forks(period.forks()));
        }
        period.lostRecords().ifPresent(why -> fields.put("lostRecords", why));
        return fields;
    }

    static String span(Period period) {
        return "from " + time(period.since()) + " to " + time(period.until());
    }

    static String time(Instant time) {
        return Period.time(time.toEpochMilli());
    }

    static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
