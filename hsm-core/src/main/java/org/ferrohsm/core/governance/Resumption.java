// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The part of {@code store resume} that concerns one token's governance: it gets the approval, closes the open requests
 * and writes the audit records (ADR 109).
 */
public final class Resumption {
    private static final String WHY = "the store had another history";

    private final Governance governance;
    private final Ledger ledger;
    private final UUID token;
    private final GovernedAction action;
    private final byte[] data;

    /**
     * Prepares the operation for one token. Approvers read {@code text}, and their approval is bound to both
     * {@code text} and {@code history}.
     */
    public Resumption(Governance governance, UUID token, Requester requester, String text, String history) {
        this.governance = governance;
        this.ledger = governance.ledger();
        this.token = token;
        this.action = GovernedAction.onToken(token, requester, AuditAction.RESUME, GovernedOperation.STATE, text);
        this.data = Digests.of("ferrohsm-store-resume-v1", (history + "\n" + text).getBytes(UTF_8));
    }

    /**
     * Opens the request, unless it is already approved or the token has no policy. Returns the exception to throw after
     * the commit.
     *
     * @param other the store's other history, if its administration quorum must approve too
     */
    public Optional<HsmException> ask(StoreWriter tx, Optional<StoreReader> other) {
        return withPolicy(
                tx,
                (state, policy) -> governance.isFree(tx, state, policy, action, data)
                        ? Optional.empty()
                        : perform(tx, state, policy, other.flatMap(this::policyIn)));
    }

    /** Spends the approval, if the token has a policy. */
    public void spend(StoreWriter tx) {
        if (withPolicy(tx, (state, policy) -> perform(tx, state, policy, Optional.empty()))
                .isPresent()) {
            throw Fault.FUNCTION_REJECTED.because("the store or an approval has changed in the meantime: start again");
        }
    }

    private Optional<HsmException> withPolicy(
            StoreReader tx, BiFunction<GovernanceState, ActivePolicy, Optional<HsmException>> work) {
        return ledger.read(tx, token)
                .flatMap(state -> Governance.policy(tx, state).flatMap(policy -> work.apply(state, policy)));
    }

    private Optional<HsmException> perform(
            StoreWriter tx, GovernanceState state, ActivePolicy policy, Optional<ActivePolicy> theirs) {
        Decision own = governance.decide(policy, action);
        Decision both = theirs.map(other -> own.withAdministration(
                        other.policy().administration(), "the other history's administration decides too"))
                .orElse(own);
        return new Execution(governance, tx, state, policy, action, new ArrayList<>())
                .run(both, Consultation.NONE, data, new Execution.Spend(), same -> List.of(event()));
    }

    private Optional<ActivePolicy> policyIn(StoreReader other) {
        return ledger.restored(other, token).flatMap(state -> Governance.policy(other, state));
    }

    public AuditEvent.Builder event() {
        return action.event(AuditAction.RESUME);
    }

    /**
     * Throws unless the votes also meet the administration quorum of the other history. Otherwise rolling the store
     * back would undo a change of the approvers.
     */
    public void requireVotesOf(StoreReader tx, StoreReader other) {
        ActivePolicy theirs = policyIn(other).orElse(null);
        if (theirs == null) {
            return;
        }
        Quorum quorum = theirs.policy().administration().quorum();
        RequestStore requests = governance.requestStore();
        List<Approver> voters =
                ledger.read(tx, token).flatMap(state -> requests.open(tx, state, action.subject(data))).stream()
                        .flatMap(record -> record.votes().values().stream()
                                .flatMap(vote -> requests
                                        .voteCounter()
                                        .keyFileApproval(record.request(), vote, quorum, theirs.people())
                                        .stream()))
                        .toList();
        if (!quorum.isMetBy(People.groupsByPerson(voters).values())) {
            throw Fault.FUNCTION_REJECTED.because(
                    "the other history has changed the policy or the approvers, so dropping any of it also needs "
                            + quorum
                            + " among that history's approvers, and the votes so far are not enough for that. End the request with `ferrohsm approval revoke`, repeat the command, and have it approved by people who are approvers in both histories; or take that history if it can be taken whole; or else restore it from its backup (docs/runbooks/history.md)");
        }
    }

    /**
     * Closes the open requests, copies the rows that the merge has planned, and writes the audit records. The requests
     * are closed because the other history may have used or denied them.
     *
     * @param isNew whether the token has just been copied from the other history
     */
    public void finish(
            StoreWriter tx,
            Optional<BookMerge> merge,
            boolean isNew,
            List<AuditEvent.Builder> records,
            byte[] stateRoot) {
        Optional<GovernanceState> theirs = merge.flatMap(plan -> plan.theirs(ledger));
        GovernanceState state = isNew
                ? ledger.restored(tx, token).orElse(null)
                : theirs.isPresent()
                        ? ledger.readOrBegin(tx, token)
                        : ledger.read(tx, token).orElse(null);
        List<AuditEvent.Builder> events = new ArrayList<>(records);
        if (state == null) {
            events.add(event().stateRoot(stateRoot));
            governance
                    .audit()
                    .append(tx, events.stream().map(AuditEvent.Builder::build).toList());
            return;
        }
        for (RequestRecord open : governance.requestStore().all(tx, state)) {
            // A review stays open, because it authorises nothing. A copied token loses all its requests without an
            // audit record, because this log never recorded them.
            if (isNew || open.request().subject().operation() != GovernedOperation.REVIEW) {
                governance
                        .requestStore()
                        .end(tx, state, open, RequestState.Event.SUPERSESSION, WHY, isNew ? new ArrayList<>() : events);
            }
        }
        KeptSignatures.removeAll(tx, state);
        theirs.ifPresent(other -> merge.orElseThrow().apply(tx, state, other));
        events.add(event());
        ledger.save(tx, state, events);
    }
}
