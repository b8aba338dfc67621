// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.audit.log.Pruning;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.boot.PagedLog;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.maintenance.ArchiveAttachments;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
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
    @Parameters(
            paramLabel = "ARCHIVE",
            arity = "0..1",
            description = "a file that does not exist yet (default: a new one in the places of backup.to)")
    @Nullable
    Path archiveFile;

    AuditPrune(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        return archiveFile == null ? toPlaces() : toFile(archiveFile);
    }

    private ExitCode toPlaces() {
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            Maintenance.Archive archive = hsm.admin().store().archiveLog();
            archive.warnings().forEach(warning -> invocation.remark("Warning: " + warning + "."));
            tell(archive.name(), archive.first(), archive.end());
        }
        return ExitCode.OK;
    }

    private void tell(String file, long first, long end) {
        invocation
                .output()
                .statement(
                        "Moved records " + first + " to " + (end - 1) + " to " + file
                                + ". Keep this file: the store no longer has them.",
                        Map.of("file", file, "from", first, "before", end));
    }

    private ExitCode toFile(Path file) {
        try (Hsm hsm = invocation.openWithoutPrivateDaemon()) {
            AuditOperations audit = hsm.admin().audit();
            NewFile.writeBytes(file, true, out -> {
                AuditOperations.EndedSegment ended = audit.endSegment();
                new Pruning.Segment(ended.end(), ended.checkpoint(), ended.head())
                        .write(new PagedLog(audit).open(0, false), out);
            });
            Pruning.Archive archive = readBack(file);
            audit.prune(archive.name(), archive.first(), archive.end(), archive.lastLeaf());
            tell(file.toString(), archive.first(), archive.end());
            try {
                audit.closeAnchors().forEach(warning -> invocation.remark("Warning: " + warning + "."));
                moveAttachments(
                        audit, file.resolveSibling(file.getFileName() + ArchiveAttachments.SUFFIX), archive.end());
            } catch (HsmException | CliException | IOException e) {
                invocation.remark("Warning: ended requests and receipts stay until the next prune: " + e.getMessage());
            }
        }
        return ExitCode.OK;
    }

    private void moveAttachments(AuditOperations audit, Path zip, long first) throws IOException {
        ArchiveAttachments attachments =
                ArchiveAttachments.of(audit, invocation.config().evidenceFolder(), first);
        if (!attachments.isEmpty()) {
            NewFile.writeBytes(zip, true, attachments::write);
            NewFile.sync(zip);
            attachments.remove();
            invocation.remark("Moved their ended requests and receipts to " + zip + ". Keep that file too.");
        }
    }

    /** The archive is about to be the only copy, so it must be on the disk and complete. */
    private Pruning.Archive readBack(Path file) {
        NewFile.sync(file);
        VerifyReport report = AuditService.verifyExport(List.of(file), AuditEvidence.NONE, seq -> {});
        for (VerifyReport.Defect defect : report.findings()) {
            String problem = "record " + defect.seq() + " in " + file + " is damaged (" + defect.detail() + ")";
            if (defect.damage().breaksChain()) {
                throw new CliException(
                        ExitCode.DAMAGED, problem + ", so nothing was deleted: run `ferrohsm audit verify`");
            }
            invocation.remark("Warning: " + problem + ".");
        }
        return report.asArchive(file.toAbsolutePath().toString());
    }
}
