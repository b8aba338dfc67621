// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.audit.DurableFiles;
import org.ferrohsm.core.audit.Pruning;
import org.ferrohsm.core.audit.VerifyReport;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.service.AuditEvidence;
import org.ferrohsm.core.service.AuditService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code audit prune}. */
@Command(
        name = "prune",
        description = {
            "moves the records of the audit log from the store to an archive",
            "Nothing is deleted until every anchor has their checkpoint and the archive has been read back."
        })
public final class AuditPrune extends Verb {
    @Parameters(paramLabel = "ARCHIVE", description = "a file that does not exist yet")
    Path file = Path.of("");

    AuditPrune(Invocation invocation) {
        super(invocation);
    }

    @Override
    ExitCode run() {
        try (HsmRuntime runtime = HsmRuntime.open(invocation.config())) {
            Pruning pruning = runtime.pruning();
            NewFile.writeBytes(file, true, pruning::archive);
            Pruning.Archive archive = readBack();
            pruning.prune(runtime.newApplication(Hsm.actor()).caller().actor(), archive);
            invocation
                    .output()
                    .statement(
                            "Moved records " + archive.first() + " to " + (archive.end() - 1) + " to " + file
                                    + ". Keep this file: the store no longer has them.",
                            Map.of("file", file.toString(), "from", archive.first(), "before", archive.end()));
        }
        return ExitCode.OK;
    }

    /** The archive is about to be the only copy, so it must be on the disk and complete. */
    private Pruning.Archive readBack() {
        try {
            DurableFiles.sync(file);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot flush " + file + " to its disk (" + e.getMessage()
                            + "), so nothing was deleted: name a file on another disk");
        }
        VerifyReport report = AuditService.verifyExport(List.of(file), AuditEvidence.NONE, seq -> {});
        for (VerifyReport.Finding finding : report.findings()) {
            String problem = "record " + finding.seq() + " in " + file + " is damaged (" + finding.detail() + ")";
            if (finding.damage().breaksChain()) {
                throw new CliException(
                        ExitCode.DAMAGED, problem + ", so nothing was deleted: run `ferrohsm audit verify`");
            }
            invocation.remark("Warning: " + problem + ".");
        }
        return Pruning.Archive.of(file.toAbsolutePath().toString(), report);
    }
}
