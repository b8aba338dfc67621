// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.ClosingReason;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a policy's decision within one transaction. It either performs the operation and spends its approval, or
 * opens a request, or records the refusal.
 */
final class Execution {
    private final RequestStore requestStore;
    private final StaleRequests stale;
    private final Ledger ledger;
    private final AuditLog audit;
    private final StoreWriter tx;
    private final GovernanceState state;
    private final ActivePolicy activePolicy;
    private final GovernedAction action;
    private final List<AuditEvent.Builder> events;

    /** Says how to treat the approval, if the decision needs one. */
    sealed interface Mode {
        /** Returns the call whose signature can be kept for its caller; null for any other operation. */
        default KeptSignatures.@Nullable Call signing() {
            return null;
        }

        /**
         * Whether the call was saved earlier and is now being resumed. Such a call opens no new request, because the
         * description of its input for approvers was not saved.
         */
        default boolean isResumed() {
            return false;
        }
    }

    /** Performs the operation, and spends the approval. */
    record Spend(KeptSignatures.@Nullable Call signing, boolean isResumed) implements Mode {
        Spend() {
            this(null, false);
        }
    }

    /** Performs the operation and spends the approval, and also applies {@code change} to the governance book. */
    record SpendOnBook(BiFunction<StoreWriter, GovernanceState, List<AuditEvent.Builder>> change) implements Mode {}

    /**
     * Only checks the approval and passes it to {@code approved}. Nothing is performed, spent or counted, but a request
     * is opened if there is none.
     */
    record Preview(Consumer<RequestRecord> approved, KeptSignatures.@Nullable Call signing, boolean isResumed)
            implements Mode {}

    /**
     * Performs the operation as a co-signer, which accepts the votes on the front's request instead of a request of its
     * own.
     */
    record Cosign(ForeignApproval approval) implements Mode {}

    /**
     * Prepares one execution. {@code events} has the audit records of this transaction's earlier changes to the
     * governance book.
     */
    Execution(
            Governance governance,
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction action,
            List<AuditEvent.Builder> events) {
        this.requestStore = governance.requestStore();
        this.stale = new StaleRequests(governance);
        this.ledger = governance.ledger();
        this.audit = governance.audit();
        this.tx = tx;
        this.state = state;
        this.activePolicy = activePolicy;
        this.action = action;
        this.events = events;
    }

    /**
     * Carries out the decision. Returns the exception to throw after the transaction has committed, or empty if the
     * operation was allowed.
     */
    Optional<HsmException> run(Decision ofRules, Consultation answers, byte[] data, Mode mode, Governance.Work work) {
        Decision decision = answers.narrow(ofRules);
        if (decision instanceof Decision.Deny deny) {
            return refuse(answers, Reason.POLICY_DENIED, answers.denial().orElse(deny.reason()), deny.reason());
        }

        // Fetching a kept signature makes no new one, so limits neither count nor refuse it.
        KeptSignatures.Call signing = mode.signing();
        if (signing != null && fetchAgain(signing, decision, answers, data)) {
            return Optional.empty();
        }
        var limits = decision instanceof Decision.NeedsApproval needs
                ? needs.limits()
                : ((Decision.Allow) decision).limits();
        Counters counters = Counters.of(tx, state, limits, action);
        Optional<String> reached = counters.reached();
        if (reached.isPresent()) {
            return refuse(answers, Reason.QUOTA_EXCEEDED, reached.get(), reached.get() + TimeReset.note(state.ahead()));
        }
        byte[] digest = null;
        List<String> foreignApprovers = List.of();
        List<List<AuditEvent.Builder>> earlierUses = new ArrayList<>();
        if (decision instanceof Decision.NeedsApproval needs && mode instanceof Cosign cosign) {
            try {
                foreignApprovers = cosign.approval.approvers(
                        requestStore.voteCounter(), needs.terms(), activePolicy.people(), action, data, state.now());
            } catch (HsmException e) {
                String why = e.getMessage() + TimeReset.note(state.ahead());
                return refuse(answers, Reason.APPROVAL_REQUIRED, why, why);
            }
        } else if (decision instanceof Decision.NeedsApproval needs) {
            Subject subject = subject(needs.terms(), data);
            RequestRecord open = open(subject);
            Long activation = needs.terms().activationUses();
            long left = activation == null ? action.times() : open == null ? activation : open.usesLeft();
            if (left < action.times()) {
                String why = "this needs " + action.times() + " uses, and the key's activation has " + left;
                return saveAndRefuse(answers, Reason.QUOTA_EXCEEDED, why);
            }
            if (open == null && mode.isResumed()) {
                String why = "the approval of the saved call is no longer valid: make the call again with its data";
                return saveAndRefuse(answers, Reason.APPROVAL_REQUIRED, why);
            }
            if (open == null && !activePolicy.people().canApprove(needs.terms(), subject.requester())) {
                return saveAndRefuse(answers, Reason.POLICY_DENIED, unreachable(needs, subject));
            }
            if (open == null || open.state() != RequestState.APPROVED) {
                return pending(open != null ? join(open) : request(subject, needs.terms()), needs, answers);
            }
            if (mode instanceof Preview preview) {
                preview.approved.accept(open);
                return Optional.empty();
            }
            digest = open.request().digest();
            // An activation loses one use for each signature of a batch. In the log, each use follows its signature.
            for (int spent = 1; activation != null && spent < action.times(); spent++) {
                earlierUses.add(new ArrayList<>());
                requestStore.use(tx, state, activePolicy, action, open, earlierUses.get(spent - 1));
                open = open.used();
            }
            requestStore.use(tx, state, activePolicy, action, open, events);
            if (signing != null && needs.terms().keepsSignature()) {
                signing.keep(tx, state, open);
            }
        }
        if (mode instanceof Preview) {
            return Optional.empty();
        }
        counters.count(tx, state);
        List<AuditEvent.Builder> made = new ArrayList<>(work.run(tx));
        if (mode instanceof SpendOnBook book) {
            made.addAll(book.change.apply(tx, state));
        }
        if (!foreignApprovers.isEmpty()) {
            made.get(0).detail("approved-by", String.join(",", foreignApprovers));
        }
        List<AuditEvent.Builder> done =
                new ArrayList<>(answers.record(action, made.isEmpty() ? action.event(action.action()) : made.get(0)));
        for (int i = 0; i < made.size(); i++) {
            done.add(digest == null ? made.get(i) : made.get(i).doneWithApproval(digest));
            done.addAll(i < earlierUses.size() ? earlierUses.get(i) : List.of());
        }
        done.addAll(events);
        if (digest != null || !limits.isEmpty() || mode instanceof SpendOnBook) {
            ledger.save(tx, state, done);
        } else {
            done.forEach(event -> audit.append(tx, event.build()));
        }
        return Optional.empty();
    }

    private Subject subject(ApprovalTerms terms, byte[] data) {
        Subject subject = action.subject(terms.activationUses() == null ? data : null);
        return terms.barsStarter()
                ? subject.alsoAskedBy(new JobOrigin(action.requester().origin()))
                : subject;
    }

    /**
     * Looks for a kept signature from an identical earlier call, and returns whether there is one. If so, it leaves the
     * signature in {@code signing} and records the fetch in the audit log.
     */
    private boolean fetchAgain(KeptSignatures.Call signing, Decision decision, Consultation answers, byte[] data) {
        signing.found = null;
        Optional<UUID> request = decision instanceof Decision.NeedsApproval needs
                        && needs.terms().keepsSignature()
                ? signing.find(tx, state, subject(needs.terms(), data))
                : Optional.empty();
        request.ifPresent(id -> {
            AuditEvent.Builder fetch = action.event(AuditAction.RESULT_READ)
                    .detail("call", action.operation().toString())
                    .detail("request", id.toString());
            answers.record(action, fetch).forEach(event -> audit.append(tx, event.build()));
            audit.append(tx, fetch.build());
        });
        return request.isPresent();
    }

    private String unreachable(Decision.NeedsApproval needs, Subject subject) {
        return "it needs " + needs.terms().quorum() + " (" + needs.reason() + "), "
                + (activePolicy.people().canApprove(needs.terms(), RequesterId.NOBODY)
                        ? "which is not possible without " + subject.requester().describe()
                                + ", and nobody approves their own request: have somebody else ask"
                        : "and there are not enough approvers for that: enrol more, or lower a count");
    }

    private RequestRecord join(RequestRecord open) {
        StaleRequests.joined(tx, state, open.request(), action.requester().origin());
        return open;
    }

    private RequestRecord request(Subject subject, ApprovalTerms terms) {
        RequestRecord opened = requestStore.request(tx, state, activePolicy, action, subject, terms, events);
        stale.closeEarlierAttempts(tx, state, opened.request(), events);
        return opened;
    }

    /**
     * Returns the open request for this subject, or null if there is no valid one. A request that is overdue or no
     * longer valid is closed.
     */
    private @Nullable RequestRecord open(Subject subject) {
        RequestRecord record = requestStore.open(tx, state, subject).orElse(null);
        if (record == null) {
            return null;
        }
        if (record.isOverdue(state.now())) {
            requestStore.expire(tx, state, record, events);
            return null;
        }
        if (record.state() == RequestState.APPROVED && !requestStore.isGood(record, state, activePolicy)) {
            requestStore.end(tx, state, record, RequestState.Event.SUPERSESSION, ClosingReason.APPROVALS_VOID, events);
            return null;
        }
        return record;
    }

    private Optional<HsmException> pending(RequestRecord record, Decision.NeedsApproval needs, Consultation answers) {
        UUID id = record.request().id();
        List<AuditEvent.Builder> refusal = refusal(answers, "request", id.toString());
        if (events.isEmpty()) {
            refusal.forEach(event -> audit.refusals().record(tx, event.build()));
        } else {
            events.addAll(refusal);
            ledger.save(tx, state, events);
        }
        return Optional.of(Fault.FUNCTION_REJECTED.awaiting(
                id,
                "approval is needed from " + record.request().quorum() + " (" + needs.reason() + "): request " + id
                        + " waits for its approvers, see `ferrohsm approval show " + id
                        + "`; repeat the call once it is approved"
                        + (action.mechanism() == null
                                ? ""
                                : ", or wait for that with --wait in a command and approval.wait in a program")));
    }

    /**
     * Saves the governance book and then refuses the call. The save is needed because {@link #open} may have closed a
     * request.
     */
    private Optional<HsmException> saveAndRefuse(Consultation answers, Reason kind, String why) {
        if (!events.isEmpty()) {
            ledger.save(tx, state, events);
        }
        return refuse(answers, kind, why, why);
    }

    private Optional<HsmException> refuse(Consultation answers, Reason kind, String forLog, String forCaller) {
        refusal(answers, "policy", forLog).forEach(event -> audit.refusals().record(tx, event.build()));
        return Optional.of(kind.because("the policy does not allow it: " + forCaller));
    }

    private List<AuditEvent.Builder> refusal(Consultation answers, String detail, String value) {
        AuditEvent.Builder refusal =
                action.event(action.action()).failed(Fault.FUNCTION_REJECTED).detail(detail, value);
        List<AuditEvent.Builder> records = new ArrayList<>(answers.record(action, refusal));
        records.add(refusal);
        return records;
    }
}
