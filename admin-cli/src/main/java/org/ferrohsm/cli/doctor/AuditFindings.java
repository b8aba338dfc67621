// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.doctor;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.AuditOperations;

/** Checks that evidence of the log leaves the machine. A store without anchors is not expected to have an auditor. */
public final class AuditFindings {
    private AuditFindings() {}

    /** Sends each anchor a checkpoint, since nothing else shows that it accepts one. */
    public static List<Finding> of(AuditOperations audit) {
        return SealFindings.ifAvailable(audit::anchor).stream()
                .map(AuditFindings::of)
                .toList();
    }

    /** For a store with anchors. */
    public static Optional<Finding> verificationKey(AuditOperations audit) {
        return audit.summary()
                .keyFile()
                .map(file -> Finding.warning(
                        "audit key",
                        "the verification key " + file + " is still here, and whoever reads it can forge records",
                        "move it to the auditor: docs/operate/audit.md"));
    }

    private static Finding of(AuditOperations.AnchorStatus anchor) {
        return anchor.problem()
                .map(problem -> Finding.warning(
                        "anchor",
                        anchor.name() + ": " + problem.replaceAll("\\s+", " "),
                        "repair it, and run `ferrohsm audit anchor`"))
                .orElseGet(() -> Finding.ok("anchor", anchor.name() + " accepts checkpoints"));
    }
}
