// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LogFiles;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.OutputFormat;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.core.admin.EventFormat;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit show}. */
@Command(name = "show", description = "shows the audit log as records or as sentences, oldest first")
public final class AuditShow extends Verb {
    private static final String UNREADABLE = "UNREADABLE";

    /** All but the first have a line for each event. */
    enum Format {
        records,
        sentences,
        csv,
        jsonl
    }

    @Mixin
    RecordFilter filter = new RecordFilter();

    @Mixin
    EventOptions events = new EventOptions();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "${COMPLETION-CANDIDATES} (default: sentences with an option that chooses events, otherwise records)")
    @Nullable
    Format format;

    @Option(names = "--tail", paramLabel = "COUNT", description = "only the newest COUNT that match")
    int tail = -1;

    @Option(names = "--from", paramLabel = "SEQ", description = "only records from number SEQ on")
    long from;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description = "read archives or exports instead of the store; oldest first")
    List<Path> files = new ArrayList<>();

    AuditShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        filter.requireKnown();
        boolean json = invocation.options().format() == OutputFormat.json;
        if (json && format != null && format != Format.records) {
            throw new CliException(
                    ExitCode.USAGE, "--json prints records: for events in JSON, use --format jsonl alone");
        }
        filter.findToken(invocation);
        Optional<SignedFile> signed = Optional.ofNullable(events.signed).map(SignedFile::read);
        Format chosen = format != null ? format : events.isGiven() && !json ? Format.sentences : Format.records;
        if (chosen == Format.records && !events.isGiven()) {
            showRecords();
        } else if (files.isEmpty()) {
            try (OpenLog audit = OpenLog.of(invocation)) {
                showEvents(audit.events(), chosen, signed);
            }
        } else {
            AuditService.searchExport(files, log -> showEvents(log::search, chosen, signed));
        }
        return ExitCode.OK;
    }

    private void showEvents(OpenLog.Events log, Format chosen, Optional<SignedFile> signed) {
        EventReport report = new EventReport(
                invocation,
                log,
                events.filter(filter),
                event -> signed.map(file -> file.isSignedIn(event)).orElse(true),
                entry -> entry.seq() >= from && filter.acceptsInEvent(entry.record()));
        if (chosen == Format.records) {
            print(report.records(from));
        } else {
            report.print(EventFormat.valueOf(chosen.name().toUpperCase(Locale.ROOT)), from, tail);
        }
        if (report.hasMatch() || tail == 0) {
            return;
        }
        if (signed.isPresent()) {
            throw signed.get().notFound();
        }
        if (chosen != Format.records) {
            invocation.remark("No event matches.");
        }
    }

    private void showRecords() {
        if (!files.isEmpty()) {
            AuditService.readExport(
                    files,
                    entries -> printMatching(entries.filter(entry -> entry.record() == null || entry.seq() >= from)));
            return;
        }
        try (OpenLog audit = OpenLog.of(invocation)) {
            AuditService service = audit.service();
            long start = start(audit);
            printMatching(stream(service.from(start)));
            if ((filter.since == null ? start : from) < service.first()) {
                invocation.remark(
                        "The records before " + service.first() + " have been archived: read them with --file.");
            }
            if (service.last().isEmpty()) {
                invocation.remark("The store has no audit records yet.");
            }
        }
    }

    private void printMatching(Stream<AuditService.Entry> entries) {
        print(entries.filter(entry -> filter.accepts(entry.record())).iterator());
    }

    private void print(Iterator<AuditService.Entry> entries) {
        Iterator<Map<String, Object>> views =
                stream(entries).map(AuditShow::view).iterator();
        invocation.output().stream(tail < 0 ? views : newest(views), view -> List.of(line(view)));
    }

    /** The newest records are found without reading the others, by their time or where every record fits. */
    private long start(OpenLog audit) {
        if (filter.since != null) {
            return Math.max(from, audit.firstSince().applyAsLong(Math.max(0, filter.since.toEpochMilli())));
        }
        if (tail < 0 || !filter.acceptsAll()) {
            return from;
        }
        return Math.max(from, audit.service().last().orElse(-1) + 1 - tail);
    }

    private Iterator<Map<String, Object>> newest(Iterator<Map<String, Object>> all) {
        Deque<Map<String, Object>> newest = new ArrayDeque<>();
        while (all.hasNext()) {
            newest.addLast(all.next());
            if (newest.size() > tail) {
                newest.removeFirst();
            }
        }
        return newest.iterator();
    }

    private static Stream<AuditService.Entry> stream(Iterator<AuditService.Entry> entries) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(entries, 0), false);
    }

    private static Map<String, Object> view(AuditService.Entry entry) {
        if (entry.record() != null) {
            return view(entry.record());
        }
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("seq", entry.seq());
        view.put("operation", UNREADABLE);
        return view;
    }

    /** A record with its mechanism's name. */
    static Map<String, Object> view(AuditRecord record) {
        Map<String, Object> view = new LinkedHashMap<>(record.view());
        record.event()
                .mechanismName()
                .ifPresentOrElse(name -> view.put("mechanism", name), () -> view.remove("mechanism"));
        return view;
    }

    /** The parts that people look for; the rest is in the JSON. */
    static String line(Map<String, Object> view) {
        StringBuilder line = new StringBuilder(String.format(
                "%6s  %-24s  %-18s %-17s",
                view.get("seq"),
                view.getOrDefault("time", "-"),
                view.get("operation"),
                view.getOrDefault("result", "-")));
        append(line, view, "actor", "mechanism");
        if (view.get("detail") instanceof Map<?, ?> detail) {
            detail.forEach(
                    (name, value) -> line.append(' ').append(name).append('=').append(TextOutput.fieldValue(value)));
        }
        append(line, view, "token", "object");
        return line.toString();
    }

    private static void append(StringBuilder line, Map<String, Object> view, String... names) {
        for (String name : names) {
            if (view.containsKey(name)) {
                line.append(' ').append(name).append('=').append(TextOutput.fieldValue(view.get(name)));
            }
        }
    }
}
