// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code audit export}. */
@Command(
        name = "export",
        description = "writes the audit log to a file, which `audit verify --file` can check on another machine")
public final class AuditExport extends Verb {
    @Parameters(paramLabel = "FILE", description = "a file that does not exist yet")
    Path file = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "a format for other programs, which cannot be verified: ${COMPLETION-CANDIDATES}")
    @Nullable
    RecordFormat format;

    @Option(names = "--from", paramLabel = "SEQ", description = "start the export at record number SEQ")
    long from;

    @Option(names = "--before", paramLabel = "SEQ", description = "end the export before record number SEQ")
    long before = Long.MAX_VALUE;

    AuditExport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        invocation.writesResultTo(file);
        try (OpenLog audit = OpenLog.of(invocation)) {
            OutputFile.write(file, true, out -> {
                if (format == null) {
                    audit.service().export(from, before, out);
                } else {
                    write(audit.service().from(from), format, out);
                }
            });
        }
        invocation.output().statement("Wrote the audit log to " + file + ".", Map.of("file", file.toString()));
        return ExitCode.OK;
    }

    /** What cannot be read is left out of these formats, and said to be: `audit verify` tells what it is. */
    private void write(Iterator<AuditService.Entry> entries, RecordFormat chosen, Writer writer) throws IOException {
        while (entries.hasNext()) {
            AuditService.Entry entry = entries.next();
            if (entry.seq() >= before) {
                return;
            }
            if (entry.record() == null) {
                invocation.remark("Record " + entry.seq() + " cannot be read and was left out.");
            } else {
                writer.write(chosen.line(entry.record()) + "\n");
            }
        }
    }
}
