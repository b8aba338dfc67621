// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.disclosure.Disclosure;
import org.ferrohsm.audit.disclosure.Period;
import org.ferrohsm.audit.disclosure.Samples;
import org.ferrohsm.audit.tally.Column;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.OutputFormat;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.AuditOperations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit disclose}. */
@Command(
        name = "disclose",
        description = "writes chosen columns of all records of a period, with a proof that none is missing; or whole"
                + " records as samples")
public final class AuditDisclose extends Verb {
    @ArgGroup(multiplicity = "1")
    What what = new What();

    @Mixin
    PeriodOptions period = new PeriodOptions();

    @Option(names = "--out", paramLabel = "FILE", description = "write to this new file (default: the standard output)")
    @Nullable
    Path out;

    static final class What {
        @Option(
                names = "--show",
                paramLabel = "COLUMN",
                split = ",",
                description = "the columns to show: what, time, tags, key, who")
        List<String> columns = new ArrayList<>();

        @Option(
                names = "--record",
                paramLabel = "SEQ",
                split = ",",
                description = "show these records whole, as the samples that an auditor has drawn")
        List<Long> records = new ArrayList<>();
    }

    AuditDisclose(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (out != null) {
            OutputFile.requireWritable(out);
        } else if (invocation.options().format() == OutputFormat.json) {
            throw new CliException(ExitCode.USAGE, "--json needs --out");
        }
        if (what.records.isEmpty()) {
            discloseColumns();
        } else {
            discloseSamples();
        }
        return ExitCode.OK;
    }

    private void discloseColumns() {
        Set<Column> columns = what.columns.stream().map(AuditDisclose::column).collect(Collectors.toSet());
        List<Period> written = new ArrayList<>();
        period.readAnchored(
                invocation,
                (log, anchors) -> write(text ->
                        written.add(Disclosure.write(log, period.since(), period.until(), columns, anchors, text))));
        Period done = written.get(0);
        done.lostRecords().ifPresent(invocation::remark);
        report(
                PeriodOptions.number(done.records()) + " rows, " + PeriodOptions.span(done) + ",",
                period.report(invocation, done));
    }

    private void discloseSamples() {
        if (period.since != null || period.until != null || !period.anchors.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "--record takes no --since, --until or --anchor");
        }
        Set<Long> records = Set.copyOf(what.records);
        period.read(invocation, AuditOperations::checkpoint, log -> write(text -> Samples.write(log, records, text)));
        report(
                records.size() + (records.size() == 1 ? " sample" : " samples"),
                new LinkedHashMap<>(Map.of("samples", records.size())));
    }

    private void write(Consumer<Writer> content) {
        if (out == null) {
            content.accept(invocation.out());
        } else {
            OutputFile.write(out, false, content::accept);
        }
    }

    private void report(String content, Map<String, Object> fields) {
        if (out != null) {
            fields.put("file", out.toString());
            invocation.output().statement("Wrote " + content + " to " + out + ".", fields);
        }
    }

    /** A record's hash would let the reader confirm a guess of the whole record. */
    private static Column column(String name) {
        return Stream.of(Column.values())
                .filter(column -> column != Column.RECORD && column.toString().equalsIgnoreCase(name.strip()))
                .findAny()
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "--show " + PlainText.quoted(name) + " is unknown: use what, time, tags, key or who"));
    }
}
