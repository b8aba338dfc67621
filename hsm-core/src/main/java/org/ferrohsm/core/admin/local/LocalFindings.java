// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.WebhookOperations;
import org.ferrohsm.core.findings.FindingList;
import org.ferrohsm.crypto.engine.RunningCall;

/** The list of findings in this process. */
record LocalFindings(LocalAdministration hsm) implements FindingOperations {
    @Override
    public List<Finding> examine(Optional<Long> session) {
        RunningCall.slow();
        return list().examine(session.map(hsm::session));
    }

    @Override
    public List<Finding> monitor(String credential) {
        record Monitor(long slot, boolean seesNames) {}
        // A seal's key service may have to be asked, and nothing of the caller's is held meanwhile.
        Monitor monitor = hsm.asViewer(credential, viewer -> {
            viewer.require(Right.MONITOR);
            return new Monitor(viewer.slot(), viewer.has(Right.REVIEW));
        });
        return list().monitor(monitor.slot, monitor.seesNames);
    }

    @Override
    public void reportService(List<ServiceDeadline> deadlines) {
        hsm.services().deadlines().report(hsm.application(), deadlines);
    }

    /** A webhook is told the names in its token's requests too. */
    @Override
    public Optional<FindingMessage> take(String credential, WebhookOperations.Webhook webhook) {
        return hsm.services().webhooks().takeFindings(credential, webhook, slot -> list().monitor(slot, true));
    }

    @Override
    public void delivered(String credential, long lease) {
        hsm.services().webhooks().deliveredFindings(credential, lease);
    }

    private FindingList list() {
        return new FindingList(hsm.runtime(), hsm.application());
    }
}
