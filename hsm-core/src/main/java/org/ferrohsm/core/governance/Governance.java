// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.Sandbox;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * The entry point that applies a token's policy to an operation. One transaction spends the approval and records the
 * operation, and no result is returned before it commits.
 */
public final class Governance {
    private static final EntryCodec<People> PEOPLE = EntryCodec.cbor(People::encode, People::decode);

    /** How many times the modules are run for one operation if its key or the policy keeps changing. */
    private static final int ATTEMPTS = 4;

    private final Transactions store;
    private final Slots slots;
    private final Ledger ledger;
    private final AuditLog audit;
    private final RequestStore requestStore;
    private final Modules modules;
    private final SignedCertificates signedCertificates;
    private final Clock clock;
    private final Function<UUID, List<String>> logins;
    private final Map<UUID, Seen> seen = new ConcurrentHashMap<>();

    /** A cached policy, with the value of the token's governance state from which it was read. */
    private record Seen(byte[] state, @Nullable ActivePolicy activePolicy) {}

    public Governance(
            Transactions store,
            Slots slots,
            Ledger ledger,
            AuditLog audit,
            VoteCounter voteCounter,
            Supplier<Sandbox> newSandbox,
            Function<UUID, List<String>> logins,
            SecureRandom random,
            Clock clock) {
        this.store = store;
        this.slots = slots;
        this.ledger = ledger;
        this.audit = audit;
        this.requestStore = new RequestStore(voteCounter, random);
        this.modules = new Modules(store, ledger, newSandbox);
        this.clock = clock;
        this.logins = logins;
        this.signedCertificates = new SignedCertificates(this, clock);
    }

    /**
     * Returns the policy in force in a token, or null if there is none. The result is cached, because every use of a
     * key asks for it.
     *
     * @throws HsmException DEVICE_ERROR if the stored governance data has been altered or damaged
     */
    public @Nullable ActivePolicy activePolicy(UUID token) {
        byte[] state = slots.governance(token);
        if (state == null) {
            return null;
        }
        Seen known = seen.get(token);
        if (known == null || !Arrays.equals(known.state, state)) {
            ActivePolicy present = store.read(tx -> activePolicy(tx, token)).orElse(null);
            known = new Seen(state, present);
            seen.put(token, known);
            if (present == null || present.policy().modules().isEmpty()) {
                modules.release(token);
            }
        }
        return known.activePolicy;
    }

    /** Returns the policy in force in a token, as the caller's transaction sees it. */
    public Optional<ActivePolicy> activePolicy(StoreReader tx, UUID token) {
        return ledger.read(tx, token).flatMap(state -> policy(tx, state));
    }

    /** Returns the policy's current decision on an operation. It runs no module, and performs and records nothing. */
    public Decision decide(ActivePolicy activePolicy, GovernedAction action) {
        RequesterId requester = action.requester().id();
        Decision decision = activePolicy
                .policy()
                .decide(
                        action.asks(),
                        action.mechanism(),
                        requester,
                        group -> activePolicy.people().hasIn(group, requester),
                        clock.instant());
        if (action.isSplit()) {
            return decision.withAdministration(
                    activePolicy.policy().administration(), "the policy's own quorum decides on splitting a key");
        }
        Batch batch = action.batch();
        if (batch != null && batch.isAdministered()) {
            return decision.withAdministration(
                    activePolicy.policy().administration(),
                    "the policy's own quorum decides on the certificate of a protected key");
        }
        if (action.isReplacement()) {
            return decision.withAdministration(
                    activePolicy.policy().administration(), "the policy's own quorum decides on this destruction too");
        }
        if (action.action() == AuditAction.SO_PIN_RESET && decision instanceof Decision.Allow) {
            return decision.withAdministration(
                    activePolicy.policy().administration(), "the policy's own quorum decides who becomes SO");
        }
        return action.recovery() ? activePolicy.policy().forRecovery(decision) : decision;
    }

    /** An operation that runs in a write transaction and returns its audit records. */
    @FunctionalInterface
    public interface Work {
        List<AuditEvent.Builder> run(StoreWriter tx);
    }

    /** Performs an operation that no policy governs, in one transaction with its audit records. */
    public void performUngoverned(Work work) {
        store.write(tx -> audit.append(
                tx, work.run(tx).stream().map(AuditEvent.Builder::build).toList()));
    }

    /**
     * Performs an operation if the policy allows it and any necessary approval has been given. One transaction spends
     * the approval and performs the operation. Do not call this inside a transaction.
     *
     * @param data the digest of the operation's input
     * @throws HsmException FUNCTION_REJECTED if the operation is denied, or if it is not yet approved, in which case a
     *     request is open for it
     */
    public void perform(GovernedAction action, byte[] data, Work work) {
        perform(action, data, null, null, new Execution.Spend(), work);
    }

    /**
     * Refuses an operation or opens a request for it, as {@link #perform(GovernedAction, byte[], Work)} would, but
     * performs nothing and spends no approval.
     */
    public void require(GovernedAction action, byte[] data) {
        perform(action, data, null, null, new Execution.Preview(approved -> {}, null, false), tx -> List.of());
    }

    /**
     * Performs the use of a key, as {@link #perform(GovernedAction, byte[], Work)} does for other operations.
     *
     * @param message the data for the policy's modules; null if it was not collected
     * @param newest returns the current state of a key
     */
    void perform(
            GovernedAction action,
            byte[] data,
            @Nullable Message message,
            @Nullable UnaryOperator<HsmObject> newest,
            Execution.Mode mode,
            Work work) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Consultation answers = consult(action, message, newest);
            List<HsmException> refusal = new ArrayList<>();
            boolean decided = store.write(tx -> {
                GovernanceState state = state(tx, action.token());
                ActivePolicy activePolicy = policy(tx, state).orElseThrow(Governance::noPolicy);
                Decision decision = decide(activePolicy, action);
                if (!answers.holds(tx, action.token(), decision)) {
                    return false;
                }
                refusal.clear();
                new Execution(this, tx, state, activePolicy, action, new ArrayList<>())
                        .run(decision, answers, data, mode, work)
                        .ifPresent(refusal::add);
                return true;
            });
            if (!refusal.isEmpty()) {
                throw refusal.get(0);
            }
            if (decided) {
                return;
            }
        }
        throw Consultation.changed("the policy or the key");
    }

    private Consultation consult(
            GovernedAction action, @Nullable Message message, @Nullable UnaryOperator<HsmObject> newest) {
        ActivePolicy activePolicy = activePolicy(action.token());
        if (activePolicy == null
                || activePolicy.policy().modules().isEmpty()
                || !(decide(activePolicy, action) instanceof Decision.AsksModules asks)) {
            return Consultation.NONE;
        }
        HsmObject key = action.key();
        try {
            return Consultation.of(
                    modules,
                    action,
                    asks.questions(),
                    message,
                    key == null || newest == null ? null : newest.apply(key));
        } catch (HsmException e) {
            failed(action, e.fault());
            throw e;
        }
    }

    /**
     * Returns the decision as {@link #decide} does, but also runs the modules. They are skipped if they need a message
     * and none is given.
     */
    public Decision explain(ActivePolicy activePolicy, GovernedAction action, @Nullable Message message) {
        Decision decision = decide(activePolicy, action);
        Decision answered = decision instanceof Decision.AsksModules asks
                        && (message != null || !action.operation().hasMessage())
                ? Consultation.of(modules, action, asks.questions(), message, null)
                        .narrow(decision)
                : decision;
        return answered instanceof Decision.NeedsApproval needs && needs.terms().keepsSignature() && action.canBeKept()
                ? answered.noting("the same caller can fetch the same signature again while the approval lasts")
                : answered;
    }

    boolean hasModules(UUID token) {
        ActivePolicy activePolicy = activePolicy(token);
        return activePolicy != null && !activePolicy.policy().modules().isEmpty();
    }

    public SignedCertificates signedCertificates() {
        return signedCertificates;
    }

    public Modules modules() {
        return modules;
    }

    /**
     * Returns the state of a request. An overdue request counts as expired even if that is not yet recorded, and an
     * unknown one counts as superseded.
     */
    public RequestState standing(UUID token, UUID request) {
        return store.read(tx -> ledger.read(tx, token)
                .flatMap(state -> requestStore
                        .find(tx, state, request)
                        .map(record -> record.isOverdue(state.now()) ? RequestState.EXPIRED : record.state()))
                .orElse(RequestState.SUPERSEDED));
    }

    /**
     * Saves a call that is waiting for a request, so that another process can resume it. It stays until the request
     * ends.
     *
     * @throws HsmException FUNCTION_REJECTED if the request has already ended; STATE_UNSAVEABLE if a call that this one
     *     cannot replace is already saved for it
     */
    public void keep(UUID token, UUID request, SavedUse use) {
        store.write(tx -> {
            GovernanceState state = state(tx, token);
            if (requestStore
                    .find(tx, state, request)
                    .filter(each -> !each.state().isOver())
                    .isEmpty()) {
                throw Fault.FUNCTION_REJECTED.because("request " + request + " is closed");
            }
            StoreEntry<SavedUse> entry = RequestStore.savedUse(state, request);
            if (!state.beside(tx, entry).map(use::canReplace).orElse(true)) {
                throw Fault.STATE_UNSAVEABLE.because("another call is already saved for request " + request
                        + ": keep this session open, and complete the call here");
            }
            state.putBeside(tx, entry, use);
            return true;
        });
    }

    /**
     * A saved call, with the request that it is waiting for.
     *
     * @param request the request's id
     * @param use the saved call
     */
    public record Kept(UUID request, SavedUse use) {}

    /**
     * Finds the saved call of an open request; empty if there is none. {@code id} is the first 64 bits of the request's
     * id, or the first 32, which are all that a program on Windows can hold.
     */
    public Optional<Kept> kept(UUID token, long id) {
        return store.read(tx -> ledger.read(tx, token)
                .flatMap(state -> requestStore.all(tx, state).stream()
                        .filter(record -> record.request().subject().object() != null)
                        .map(record -> record.request().id())
                        .filter(request -> request.getMostSignificantBits() == id
                                || request.getMostSignificantBits() >>> Integer.SIZE == id)
                        .findFirst()
                        .flatMap(request -> state.beside(tx, RequestStore.savedUse(state, request))
                                .map(use -> new Kept(request, use)))));
    }

    private GovernanceState state(StoreReader tx, UUID token) {
        return ledger.read(tx, token).orElseThrow(Governance::noPolicy);
    }

    private static HsmException noPolicy() {
        return Reason.NO_POLICY.because("the key has policy tags and no policy is in force");
    }

    /** Returns a number that changes with every change of the store, including those by other processes. */
    public long revision() {
        return store.revision();
    }

    /**
     * Performs an administrative operation inside the caller's transaction. Returns the exception to throw after the
     * commit, or empty if the operation was performed.
     */
    Optional<HsmException> perform(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction action,
            byte[] data,
            Work work) {
        return perform(tx, state, activePolicy, action, data, work, new ArrayList<>());
    }

    /**
     * Performs an administrative operation inside the caller's transaction, after other changes to the governance book
     * whose audit records are in {@code events}. The operation must be one that needs approval, or the book would not
     * be saved.
     */
    Optional<HsmException> perform(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction action,
            byte[] data,
            Work work,
            List<AuditEvent.Builder> events) {
        return new Execution(this, tx, state, activePolicy, action, events)
                .run(decide(activePolicy, action), Consultation.NONE, data, new Execution.Spend(), work);
    }

    /**
     * Whether an operation needs no further votes: either the policy asks for no approval, or a valid approval is
     * ready. It is also true for an operation that the policy denies.
     */
    boolean isFree(
            StoreReader tx, GovernanceState state, ActivePolicy activePolicy, GovernedAction action, byte[] data) {
        return !(decide(activePolicy, action) instanceof Decision.NeedsApproval)
                || requestStore
                        .open(tx, state, action.subject(data))
                        .filter(record -> record.state() == RequestState.APPROVED
                                && !record.isOverdue(state.now())
                                && requestStore.isGood(record, state, activePolicy))
                        .isPresent();
    }

    /** Records a failed operation in the audit log. This spends no approval. */
    void failed(GovernedAction action, Fault fault) {
        audit.refusals().record(action.event(action.action()).failed(fault).build());
    }

    /**
     * Reads the policy and the approvers from a governance book. Returns empty if no policy has been put in force yet.
     */
    static Optional<ActivePolicy> policy(StoreReader tx, GovernanceState state) {
        return state.row(tx, state.policy())
                .map(text ->
                        new ActivePolicy(StoredPolicies.read(text), text, Digests.ofPolicy(text), people(tx, state)));
    }

    /**
     * Stores the approvers. It also deletes the invitations and sign-ins of removed keys and persons, so that enrolling
     * one of them again does not revive those.
     */
    static void putPeople(StoreWriter tx, GovernanceState state, People people) {
        PersonRows.removeLeaving(tx, state, people(tx, state), people);
        state.put(tx, state.entry(EntryKind.PEOPLE).as(PEOPLE), people, new byte[0]);
    }

    static People people(StoreReader tx, GovernanceState state) {
        try {
            return state.row(tx, state.entry(EntryKind.PEOPLE).as(PEOPLE)).orElse(People.NOBODY);
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("the list of approvers is damaged", e);
        }
    }

    /**
     * Returns the clauses with which a request for a new policy asks approvers to review the token's PINs and credentials.
     * There are none unless the policy in force {@linkplain PolicyDocument#isOutdated is outdated}.
     */
    List<String> loginsToReview(UUID token, Optional<ActivePolicy> inForce) {
        return inForce.filter(active -> active.policy().isOutdated())
                .map(active -> logins.apply(token))
                .orElse(List.of());
    }

    AuditLog audit() {
        return audit;
    }

    RequestStore requestStore() {
        return requestStore;
    }

    Slots slots() {
        return slots;
    }

    Ledger ledger() {
        return ledger;
    }

    Transactions store() {
        return store;
    }
}
