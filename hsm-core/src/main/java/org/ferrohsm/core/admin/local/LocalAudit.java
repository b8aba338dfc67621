// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.audit.Checkpoints;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.tlog.NoteKey;

/** The audit log of the store that this process has open. */
record LocalAudit(LocalAdministration hsm) implements AuditOperations {
    @Override
    public SignedCheckpoint checkpoint() {
        Checkpoints checkpoints = hsm.asOfficer("sign a checkpoint").checkpoints();
        return new SignedCheckpoint(
                checkpoints.make().format(),
                checkpoints.publicKeys().stream().map(NoteKey::text).toList());
    }

    @Override
    public List<AnchorStatus> anchor() {
        HsmRuntime runtime = hsm.asOfficer("anchor the audit log");
        if (runtime.config().anchors().isBlank()) {
            return List.of();
        }
        runtime.checkpoints().make();
        return runtime.anchoring().deliver().stream()
                .map(one -> new AnchorStatus(
                        one.name(),
                        one.keptSize(),
                        one.pending(),
                        one.dropped(),
                        one.awaySince(),
                        Optional.ofNullable(one.problem())))
                .toList();
    }
}
