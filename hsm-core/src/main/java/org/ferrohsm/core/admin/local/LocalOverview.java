// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.access.ApprovalViews;
import org.ferrohsm.core.access.Viewer;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction.ChangeState;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.admin.OverviewOperations.Approval;
import org.ferrohsm.core.admin.OverviewOperations.ApprovalPage;
import org.ferrohsm.core.admin.OverviewOperations.ChangeView;
import org.ferrohsm.core.admin.OverviewOperations.HeldKey;
import org.ferrohsm.core.admin.OverviewOperations.KeyView;
import org.ferrohsm.core.admin.OverviewOperations.Memberships;
import org.ferrohsm.core.admin.OverviewOperations.PolicyView;
import org.ferrohsm.core.admin.OverviewOperations.Roster;
import org.ferrohsm.core.admin.OverviewOperations.SystemView;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.policy.PolicyWording;
import org.ferrohsm.core.keyring.KeyOverview;
import org.ferrohsm.core.overview.MembershipHistory;
import org.ferrohsm.core.overview.Rosters;
import org.ferrohsm.core.protection.PolicyFailures;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.token.BackupHistory;

/** The calls of the service's pages in this process. */
record LocalOverview(LocalAdministration hsm) implements OverviewOperations {
    private static final int MOST_CHANGES = 50;

    @Override
    public ApprovalPage approvals(String credential, Queue queue, String search, Optional<Long> cursor, long limit) {
        return hsm.asViewer(
                credential, caller -> hsm.services().approvals().list(caller, queue, search, cursor, limit));
    }

    @Override
    public Approval approval(String credential, UUID id) {
        return hsm.asViewer(credential, caller -> hsm.services().approvals().show(caller, id));
    }

    @Override
    public Optional<PolicyView> policy(String credential) {
        return asReviewer(
                credential,
                caller -> governance()
                        .activePolicy(caller.token())
                        .map(activePolicy -> new PolicyView(
                                activePolicy.policy().version(),
                                new String(activePolicy.text(), StandardCharsets.UTF_8),
                                activePolicy.hash(),
                                PolicyWording.of(activePolicy.policy()),
                                PolicyFailures.warnings(activePolicy.policy()))));
    }

    @Override
    public List<ChangeView> changes(String credential, long limit) {
        if (limit < 1 || limit > MOST_CHANGES) {
            throw Fault.ARGUMENTS_BAD.because("ask for 1 to " + MOST_CHANGES + " changes");
        }
        return asReviewer(
                credential,
                caller -> governance().changes(caller.token(), (int) limit).stream()
                        .map(change -> new ChangeView(
                                change.time(),
                                change.request(),
                                change.requester().describe(),
                                change.approvedBy(),
                                ApprovalViews.lines(change.difference())))
                        .toList());
    }

    @Override
    public Roster people(String credential) {
        return asReviewer(
                credential,
                caller -> Rosters.of(
                        governance().people(caller.token()), governance().activePolicy(caller.token())));
    }

    @Override
    public Memberships memberships(String credential) {
        return asReviewer(
                credential,
                caller -> MembershipHistory.read(
                        hsm.runtime().events(), caller.token(), governance().people(caller.token())));
    }

    @Override
    public List<ClientInfo> clients(String credential) {
        return asReviewer(credential, caller -> {
            caller.require(Right.MONITOR);
            return hsm.services().clients().list(caller.token());
        });
    }

    @Override
    public SystemView system(String credential) {
        List<Finding> findings = new LocalFindings(hsm)
                .monitor(credential).stream()
                        .filter(each -> each.isProblem() && !each.isOwnVerdict())
                        .map(each -> new Finding(each.isUrgent(), each.text(), each.command()))
                        .toList();
        Optional<Long> whole = hsm.asViewer(credential, caller -> caller.store().read(BackupHistory::newest));
        Optional<Long> backup = Stream.concat(
                        whole.stream(),
                        hsm.runtime().continuousBackups().places().stream()
                                .flatMap(place -> place.savedMillis().stream()))
                .max(Long::compare);
        return new SystemView(hsm.runtime().seals().status().seals(), backup, findings);
    }

    @Override
    public KeyView key(String credential, String label) {
        return hsm.asKeyViewer(
                credential,
                caller -> new KeyOverview(governance(), hsm.runtime().events()).of(caller, label));
    }

    @Override
    public Optional<HeldKey> heldKey(String credential, String label) {
        return hsm.asKeyViewer(
                credential,
                caller -> KeyOverview.held(caller, label, hsm.runtime().objects()));
    }

    @Override
    public KeyInfo suspendKey(String credential, String label, String reason) {
        KeyRequest stop = KeyRequest.of(label, new ChangeState(Transition.SUSPEND, true, reason));
        try {
            hsm.asKeyViewer(
                    credential, caller -> hsm.services().calls().perform(caller, stop, CallTerms.of("", false)));
        } catch (HsmException e) {
            // This operation is older than that reason, and its callers know the fault.
            throw e.reason().equals(Optional.of(Reason.WRONG_STATE))
                    ? Fault.ACTION_PROHIBITED.because(String.valueOf(e.getMessage()), e)
                    : e;
        }
        return new LocalClientKeys(hsm).describe(credential, label).info();
    }

    private GovernanceService governance() {
        return hsm.runtime().governance();
    }

    private <T> T asReviewer(String credential, Function<Viewer, T> work) {
        return hsm.asViewer(credential, caller -> {
            caller.require(Right.REVIEW);
            return work.apply(caller);
        });
    }
}
