// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.maintenance.StoredLog;
import org.ferrohsm.core.protection.Condition;
import org.ferrohsm.core.remote.ForeignText;

/** The size of the audit log, and whether evidence of it leaves the machine. */
final class AuditFindings {
    private static final String ANCHOR = "ferrohsm audit anchor";

    private AuditFindings() {}

    static void size(Examination examination) {
        StoredLog log = log(examination.runtime());
        long records = log.last().orElse(-1) + 1 - log.first();
        examination
                .ok(FindingKind.LOG_SIZE, "the store holds " + records + (records == 1 ? " record" : " records"))
                .measure("audit_stored_records", "Records of the audit log that have not been archived.", records);
    }

    /** Fails as a client's call would, if the log or an anchor has stopped the use of keys. It comes after {@link #anchors}, which can begin or end such a stop. */
    static void running(Examination examination) {
        examination.askFirst(() -> examination.runtime().anchoring().requireRunning());
        if (examination.isThorough()) {
            examination.runtime().checkpoints().checkRows();
        }
    }

    /** A thorough look sends each anchor a checkpoint, since nothing else shows that it accepts one. */
    static void anchors(Examination examination) {
        HsmRuntime runtime = examination.runtime();
        if (runtime.config().anchors().isBlank()) {
            return;
        }
        if (!examination.isThorough()) {
            runtime.anchoring().statuses().stream()
                    .filter(anchor -> anchor.awaySince() != 0)
                    .forEach(anchor ->
                            failed(examination, anchor.name(), "the anchor " + anchor.name() + " cannot be reached"));
            return;
        }
        runtime.anchoring().deliver(runtime.checkpoints().make()).forEach(anchor -> {
            String problem = anchor.problem();
            if (problem == null) {
                examination
                        .ok(FindingKind.ANCHOR, anchor.name() + " accepts checkpoints")
                        .about(anchor.name());
            } else {
                failed(examination, anchor.name(), anchor.name() + ": " + ForeignText.onOneLine(problem));
            }
        });
    }

    private static void failed(Examination examination, String anchor, String text) {
        examination
                .urgent(FindingKind.ANCHOR, text)
                .about(anchor)
                .advice(
                        examination.runtime().auditLog().hold().isNone()
                                ? "repair it, and run `" + ANCHOR + "`"
                                : "change nothing in the anchor until you have decided on the store's other history: docs/runbooks/history.md")
                .command(ANCHOR);
    }

    /** A store without anchors is not expected to have an auditor. Runs last, because a verdict may have said it already. */
    static void verificationKey(Examination examination) {
        if (examination.runtime().config().anchors().isBlank()
                || examination.has(FindingKind.PROTECTION, Condition.VERIFICATION_KEY.toString())) {
            return;
        }
        log(examination.runtime())
                .keyFile()
                .ifPresent(file -> examination
                        .warning(
                                FindingKind.VERIFICATION_KEY,
                                "the verification key " + file
                                        + " is still here, and whoever reads it can forge records")
                        .advice("move it to the auditor: docs/operate/audit.md")
                        .reveals(Detail.FILES));
    }

    private static StoredLog log(HsmRuntime runtime) {
        return runtime.storedLog();
    }
}
