// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.cli.command.ConfiguredAnchors;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LogFiles;
import org.ferrohsm.cli.command.OpenLog;
import org.ferrohsm.cli.command.ProgressBar;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.anchor.SeenCheckpoints;
import org.ferrohsm.core.maintenance.AuditService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code audit verify}; ends with the code of the {@link org.ferrohsm.audit.verify.Damage} that it finds. */
@Command(
        name = "verify",
        description = {
            "checks that the audit log has not been changed, and says what it was compared with",
            "The exit code is 0, 40 to 69 for the most serious finding (docs/spec/audit.md), 16 if an anchor has lost a checkpoint, or 13 if the root key is damaged."
        })
public final class AuditVerify implements Callable<Integer> {
    private final Invocation invocation;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "the log's verification key (default: the one in audit.key.folder, if it is still there)")
    @Nullable
    Path key;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description = "verify files that `audit export` wrote instead of the store; oldest segment first")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            parameterConsumer = LogFiles.class,
            description =
                    "also verify the records that `audit prune` moved to this file, or to this folder of archives; oldest first")
    List<Path> archives = new ArrayList<>();

    @Option(
            names = "--anchor",
            paramLabel = "FILE",
            description =
                    "checkpoints that were kept elsewhere, oldest first, or a clone of a git anchor; the log must match them,"
                            + " and a store's log also its configured anchors")
    List<Path> anchors = new ArrayList<>();

    @Option(
            names = "--checkpoint-keys",
            paramLabel = "FILE",
            description = "the keys that must have signed the checkpoints: the output of `audit checkpoint --keys`"
                    + " (default: the keys that the log names)")
    @Nullable
    Path checkpointKeys;

    @Option(
            names = "--require-anchor",
            description =
                    "exit with 16 if no anchor confirms the log, or a configured file or git anchor cannot be read")
    boolean requireAnchor;

    AuditVerify(Invocation invocation) {
        this.invocation = invocation;
    }

    @Override
    public Integer call() {
        AuditEvidence evidence = new AuditEvidence(key, checkpointKeys, anchors);
        if (!files.isEmpty()) {
            List<Path> pieces = Stream.concat(archives.stream(), files.stream()).toList();
            String names = pieces.stream().map(Path::toString).collect(Collectors.joining(", "));
            AnchorCopies copies = ConfiguredAnchors.onlyGiven(invocation, anchors);
            VerifyReport report = watched(
                    AuditService.lastExported(pieces),
                    progress -> copies.use(evidence, pieces, inputs -> AuditService.verifyExports(inputs, progress)));
            return print(report, "the log in " + names, "an export does not contain the tokens.", false, copies);
        }
        try (OpenLog audit = OpenLog.of(invocation)) {
            AnchorCopies copies = audit.anchors().get();
            VerifyReport report = watched(
                    audit.service().last(),
                    progress -> copies.use(
                            evidence,
                            audit.service().pruned(archives),
                            inputs -> audit.service().verifyStore(inputs, progress)));
            return print(report, "the audit log", audit.stateUnknown(), audit.rootDamaged(), copies);
        }
    }

    private int print(
            VerifyReport report, String what, @Nullable String stateUnknown, boolean rootDamaged, AnchorCopies copies) {
        if (report.isOk() && report.count() == 0) {
            throw new CliException(ExitCode.NOT_FOUND, what + " has no records: nothing can be verified");
        }
        List<AnchorCopies.Unread> unread = copies.unread();
        List<String> lost = lost(report, copies);
        boolean anchorMissing = !lost.isEmpty()
                || (requireAnchor && (report.anchored() == 0 || unread.stream().anyMatch(AnchorCopies.Unread::failed)));
        VerifyView view = new VerifyView(
                report, what, checkpointKeys != null, stateUnknown, rootDamaged, unread, lost, anchorMissing);
        invocation.output().statement(view.lines(), view.fields());
        if (!report.isOk()) {
            return report.exitCode();
        }
        if (rootDamaged) {
            return ExitCode.DAMAGED.code();
        }
        if (!lost.isEmpty()) {
            return ExitCode.ANCHOR_AWAY.code();
        }
        if (anchorMissing) {
            invocation.remark("The log is not damaged, but --require-anchor fails: "
                    + (report.anchored() == 0 ? "no anchor confirms the log." : "an anchor could not be read."));
            return ExitCode.ANCHOR_AWAY.code();
        }
        return ExitCode.OK.code();
    }

    private List<String> lost(VerifyReport report, AnchorCopies copies) {
        if (!report.isOk() || report.log() == null) {
            return List.of();
        }
        SeenCheckpoints.Result seen = copies.compareWithEarlierRuns(
                report.log(), files.isEmpty() ? report.count() : Long.MAX_VALUE, report.forks());
        seen.remarks().forEach(invocation::remark);
        return seen.lost();
    }

    private VerifyReport watched(OptionalLong last, Function<LongConsumer, VerifyReport> verification) {
        long total = last.orElse(0) + 1;
        try (ProgressBar bar = new ProgressBar(invocation, "records")) {
            return verification.apply(count -> bar.at(count, total));
        }
    }
}
