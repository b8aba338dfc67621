// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.Damage;
import org.ferrohsm.audit.verify.ProofService;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LogFiles;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code audit prove}. */
@Command(
        name = "prove",
        description = {
            "proves that a record is in the log, without revealing other records",
            "With --check, the exit code is 0 if the proof is valid, 61 if the log's key has not"
                    + " signed the checkpoint, and 62 if the checkpoint does not cover the record."
        })
public final class AuditProve implements Callable<Integer> {
    private final Invocation invocation;

    @ArgGroup(multiplicity = "1")
    What what = new What();

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            description = "use this checkpoint, e.g. one that the other side has (default: the log's newest)")
    @Nullable
    Path checkpoint;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description = "read files that `audit export` wrote instead of the store; oldest segment first")
    List<Path> files = new ArrayList<>();

    @Option(names = "--out", paramLabel = "FILE", description = "write the proof to this new file")
    @Nullable
    Path out;

    @Option(
            names = "--checkpoint-keys",
            paramLabel = "FILE",
            description = "the log's keys: the output of `audit checkpoint --keys`; required with --check")
    @Nullable
    Path keys;

    /** What is asked for. */
    static final class What {
        @Option(names = "--record", paramLabel = "SEQ", description = "the number of the record to prove")
        long record = -1;

        @Option(names = "--check", paramLabel = "FILE", description = "check this proof; needs no store")
        @Nullable
        Path check;
    }

    AuditProve(Invocation invocation) {
        this.invocation = invocation;
    }

    @Override
    public Integer call() {
        return what.check == null ? prove() : check(what.check);
    }

    private int prove() {
        String note = checkpoint == null ? null : TextFile.text(checkpoint);
        String proof;
        if (files.isEmpty()) {
            try (OpenLog audit = OpenLog.of(invocation)) {
                proof = audit.service().prove(what.record, note).format();
            }
        } else {
            proof = AuditService.proveExport(files, what.record, note).format();
        }
        if (out == null) {
            invocation.output().statement(proof.lines().toList(), Map.of("seq", what.record, "proof", proof));
        } else {
            OutputFile.write(out, false, writer -> writer.write(proof));
            invocation
                    .output()
                    .statement(
                            "Wrote the proof of record " + what.record + " to " + out + ".",
                            Map.of("seq", what.record, "file", out.toString()));
        }
        return ExitCode.OK.code();
    }

    private int check(Path proof) {
        if (keys == null) {
            throw new CliException(ExitCode.USAGE, "give the log's keys with --checkpoint-keys");
        }
        ProofService.Result result = ProofService.check(TextFile.text(proof), AuditEvidence.keys(keys));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("ok", result.verdict() == ProofService.Verdict.RIGHT);
        if (result.record() != null) {
            fields.put("record", result.record().view());
        }
        fields.put("detail", result.detail());
        invocation
                .output()
                .statement(
                        result.verdict() == ProofService.Verdict.RIGHT && result.record() != null
                                ? List.of(
                                        "OK: this record is in log "
                                                + result.record().log() + ":",
                                        AuditShow.line(AuditShow.view(result.record())))
                                : List.of("REFUSED: " + result.detail() + "."),
                        fields);
        return switch (result.verdict()) {
            case RIGHT -> ExitCode.OK.code();
            case CHECKPOINT_INVALID -> Damage.CHECKPOINT_INVALID.exitCode();
            case NOT_INCLUDED -> Damage.CHECKPOINT_MISMATCH.exitCode();
        };
    }
}
