// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.boot.PagedLog;
import org.ferrohsm.core.maintenance.AuditService;

/** Verifies the log, and says which part of it was seen. */
final class LogEvidence {
    private final Scope scope;
    private final Assessment assessment;
    private final AuditOperations audit;
    private final AnchorCopies copies;

    LogEvidence(Scope scope, AuditOperations audit, AnchorCopies copies) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.audit = audit;
        this.copies = copies;
    }

    /** Passes every record to {@code reader} on the way. */
    VerifyReport verify(Collector.Inputs inputs, long end, LogSpan span, Consumer<AuditRecord> reader) {
        // After this, a checkpoint covers every record that is reported.
        List<String> keys = audit.checkpoint().keys();
        UUID id = audit.summary().log().orElseThrow();
        AuditService service = new AuditService(new PagedLog(audit));
        VerifyReport report = copies.use(
                inputs.evidence(), service.pruned(inputs.archives()), files -> service.verifyAndRead(files, reader));

        fact("log", id);
        keys.stream().limit(1).forEach(key -> fact("checkpoint key", key));
        fact("log began", span.began().map(Words::minute).orElse("in records that were not seen"));
        Row records = fact("records checked", report.first() + " to " + (report.count() - 1));
        fact("records covered by checkpoints", report.covered());
        fact(
                "checkpoint keys taken from",
                inputs.evidence().checkpointKeys() == null ? "the log itself" : "a file that was given");
        fact(
                "MACs checked from record",
                Objects.toString(report.macsCheckedFrom(), "none: the verification key was not at hand"));
        fact("records compared with an anchor's copy", report.anchored());
        fact("leases without an end", report.openLeases());
        report.forks().forEach(fork -> fact("another history", fork.sentence()));
        Row result = fact("result", report.isOk() ? "intact" : "damaged");
        for (VerifyReport.Defect defect : report.findings()) {
            String text = "Record " + defect.seq() + ": " + defect.damage() + ", " + defect.detail() + ".";
            assessment.fail(Check.INTACT_LOG, fact("finding", text), text);
        }

        if (report.isOk()) {
            if (!copies.compareWithEarlierRuns(id, report.count(), report.forks())
                    .lost()
                    .isEmpty()) {
                String text =
                        "An anchor no longer has a checkpoint that an earlier run saw: run `ferrohsm audit verify`.";
                assessment.fail(Check.ANCHORED_LOG, fact("finding", text), text);
            }
        } else {
            // One recent record is enough for these, and it could be the forged one.
            assessment.unseen(
                    result,
                    "The audit log is damaged.",
                    Check.IDLE_PEOPLE,
                    Check.IDLE_CLIENTS,
                    Check.RECENT_BACKUP,
                    Check.REHEARSED_RESTORE);
        }
        span.verified(report.isOk(), end, report.isOk() ? records : result);
        fact("period", Words.minute(span.since()) + " to " + Words.minute(scope.until()));
        span.requirePeriod(
                Check.INTACT_LOG,
                Check.ANCHORED_LOG,
                Check.SELF_TESTS,
                Check.NAMED_LOGINS,
                Check.APPROVED_CHANGES,
                Check.APPROVED_MECHANISMS,
                Check.CNSA_USES);
        assessment.conclude(
                Check.INTACT_LOG,
                "Checked the chain and checkpoints of " + Words.count(report.count() - report.first(), "record")
                        + (report.macsCheckedFrom() == null ? ", but no MAC. " : ", and their MACs. ")
                        + "An anchor's copy confirms the first " + Words.count(report.anchored(), "record")
                        + ". Records that were removed before an anchor got them leave no trace.");
        return report;
    }

    private Row fact(String name, Object value) {
        return scope.add(Sheet.LOG, name, value);
    }
}
