// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Anchoring;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.admin.Maintenance.Outcome;
import org.ferrohsm.core.admin.Maintenance.Step;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.anchor.SeenCheckpoints;

/** Compares the log with the anchors, as {@code audit verify} does, and sends them a new checkpoint. */
final class LogCheck {
    private static final String SEE_VERIFY = " Run `ferrohsm audit verify`.";

    private final UpkeepParts parts;

    LogCheck(UpkeepParts parts) {
        this.parts = parts;
    }

    /**
     * How a comparison has ended.
     *
     * @param damage the exit code of the gravest damage, 0 for none
     * @param isContradicted whether a new checkpoint could hide what was found
     */
    record Result(Step step, int damage, boolean isContradicted) {}

    Result verify() {
        // An anchor that is new has no file or branch to read yet.
        Set<String> unused = parts.anchoring().statuses().stream()
                .filter(anchor -> anchor.keptSize() == 0)
                .map(Anchoring.Status::name)
                .collect(Collectors.toSet());
        AnchorCopies copies = parts.anchors().get();
        VerifyReport report =
                copies.use(AuditEvidence.NONE, List.of(), inputs -> parts.log().verifyStore(inputs, seq -> {}));
        VerifyReport.Defect defect = report.finding();
        if (defect != null) {
            return new Result(
                    failed("The audit log is damaged at record " + defect.seq() + ": " + defect.detail() + "."
                            + SEE_VERIFY),
                    report.exitCode(),
                    true);
        }
        SeenCheckpoints.Result seen =
                copies.compareWithEarlierRuns(parts.audit().id(), report.count(), report.forks());
        if (!seen.lost().isEmpty()) {
            return new Result(failed(String.join(" ", seen.lost())), 0, true);
        }
        List<String> problems = Stream.concat(
                        copies.unread().stream()
                                .filter(anchor -> anchor.failed() && !unused.contains(anchor.name()))
                                .map(AnchorCopies.Unread::sentence),
                        seen.remarks().stream())
                .toList();
        if (!problems.isEmpty()) {
            return new Result(failed(String.join(" ", problems)), 0, false);
        }
        String text = "Verified " + (report.count() - report.first()) + " records"
                + (report.anchored() > 0
                        ? ", and the anchors confirm them up to record " + (report.anchored() - 1)
                        : "")
                + "." + forks(report.forks());
        return new Result(new Step(Upkeep.LOG, Outcome.DONE, text), 0, false);
    }

    /** The step's text is stored, so it does not grow with their number. */
    private static String forks(List<RecordedFork> forks) {
        if (forks.isEmpty()) {
            return "";
        }
        return " " + forks.get(forks.size() - 1).sentence()
                + (forks.size() == 1 ? "" : " `ferrohsm audit verify` shows all " + forks.size() + " such records.");
    }

    private static Step failed(String text) {
        return new Step(Upkeep.LOG, Outcome.FAILED, text);
    }

    /** This also compares the kinds of anchor that {@link #verify} does not read. */
    Step anchor() {
        if (parts.anchoring().statuses().isEmpty()) {
            return new Step(
                    Upkeep.ANCHORS,
                    Outcome.SKIPPED,
                    "No anchor is configured, so an older copy of the store would look the same: set audit.anchors.");
        }
        List<Anchoring.Status> anchors =
                parts.anchoring().deliver(parts.checkpoints().make());
        String problems = anchors.stream()
                .filter(anchor -> anchor.problem() != null)
                .map(anchor -> anchor.name() + ": " + anchor.problem())
                .collect(Collectors.joining("; "));
        return problems.isEmpty()
                ? new Step(Upkeep.ANCHORS, Outcome.DONE, "Every anchor has the newest checkpoint.")
                : new Step(Upkeep.ANCHORS, Outcome.FAILED, problems + ". See `ferrohsm audit anchor`.");
    }
}
