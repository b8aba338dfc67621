// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.findings.FindingList;
import org.ferrohsm.crypto.engine.RunningCall;

/** The list of findings in this process. */
record LocalFindings(LocalAdministration hsm) implements FindingOperations {
    @Override
    public List<Finding> examine(Optional<Long> session) {
        RunningCall.slow();
        return new FindingList(hsm.runtime()).examine(hsm.application().caller(), session.map(hsm::session));
    }

    @Override
    public List<Finding> monitor(String credential) {
        record Monitor(long slot, boolean seesNames) {}
        // A seal's key service may have to be asked, and nothing of the caller's is held meanwhile.
        Monitor monitor = hsm.asViewer(credential, viewer -> {
            viewer.require(Right.MONITOR);
            return new Monitor(viewer.slot(), viewer.has(Right.REVIEW));
        });
        return new FindingList(hsm.runtime()).monitor(monitor.slot, monitor.seesNames);
    }
}
