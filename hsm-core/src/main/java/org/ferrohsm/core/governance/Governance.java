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
 * The entry point that applies a token's policy to an operation. An approval is spent and the operation is recorded in one
 * transaction, and no result leaves before that commits.
 */
public final class Governance {
    private static final EntryCodec<People> PEOPLE = EntryCodec.cbor(People::encode, People::decode);

    /** How often modules are asked about one operation, if its key or the policy keeps changing. */
    private static final int ATTEMPTS = 4;

    private final Transactions store;
    private final Slots slots;
    private final Ledger ledger;
    private final AuditLog audit;
    private final RequestStore requestStore;
    private final Modules modules;
    private final SignedCertificates signedCertificates;
    private final Clock clock;
    private final Map<UUID, Seen> seen = new ConcurrentHashMap<>();

    /** What a book gave when it was last read. */
    private record Seen(byte[] state, @Nullable ActivePolicy activePolicy) {}

    public Governance(
            Transactions store,
            Slots slots,
            Ledger ledger,
            AuditLog audit,
            VoteCounter voteCounter,
            Supplier<Sandbox> newSandbox,
            SecureRandom random,
            Clock clock) {
        this.store = store;
        this.slots = slots;
        this.ledger = ledger;
        this.audit = audit;
        this.requestStore = new RequestStore(voteCounter, random);
        this.modules = new Modules(store, ledger, newSandbox);
        this.clock = clock;
        this.signedCertificates = new SignedCertificates(this, clock);
    }

    /**
     * What governs a token now, null if nothing does. Asked for at every use of a key.
     *
     * @throws HsmException DEVICE_ERROR if it is not as it was written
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

    /** What governs a token in the caller's transaction. */
    public Optional<ActivePolicy> activePolicy(StoreReader tx, UUID token) {
        return ledger.read(tx, token).flatMap(state -> policy(tx, state));
    }

    /** What is said of an operation now, without doing or recording anything. */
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

    /** Does something and gives the records of it. */
    @FunctionalInterface
    public interface Work {
        List<AuditEvent.Builder> run(StoreWriter tx);
    }

    /** Does something that no policy governs, in one transaction with its records. */
    public void performUngoverned(Work work) {
        store.write(tx -> audit.append(
                tx, work.run(tx).stream().map(AuditEvent.Builder::build).toList()));
    }

    /**
     * Does something if the policy allows it and, where it asks for that, it has been approved: approval and operation in one
     * transaction, or neither. Not to be called inside a transaction.
     *
     * @param data digest of what it is done to
     * @throws HsmException FUNCTION_REJECTED if it is not allowed, or not approved: then a request waits for that
     */
    public void perform(GovernedAction action, byte[] data, Work work) {
        perform(action, data, null, null, new Execution.Spend(), work);
    }

    /** Refuses, or opens a request, as {@link #perform(GovernedAction, byte[], Work)} would, but does and spends nothing. */
    public void require(GovernedAction action, byte[] data) {
        perform(action, data, null, null, new Execution.Preview(approved -> {}, null, false), tx -> List.of());
    }

    /**
     * Like {@link #perform(GovernedAction, byte[], Work)}, for the use of a key.
     *
     * @param message what modules get, null if it has not been kept for any
     * @param newest gives a key as it is now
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

    /** Like {@link #decide}, with the answers of the modules unless they need a message that is not given. */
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

    /** Where a request stands: one whose time is over has expired, whether or not that is on record yet. */
    public RequestState standing(UUID token, UUID request) {
        return store.read(tx -> ledger.read(tx, token)
                .flatMap(state -> requestStore
                        .find(tx, state, request)
                        .map(record -> record.isOverdue(state.now()) ? RequestState.EXPIRED : record.state()))
                .orElse(RequestState.SUPERSEDED));
    }

    /**
     * Keeps a use beside the request that it waits for, until that is over.
     *
     * @throws HsmException FUNCTION_REJECTED if it is over already; STATE_UNSAVEABLE if another use is kept there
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
     * A use that waits for a request.
     *
     * @param request the request's id
     * @param use the use
     */
    public record Kept(UUID request, SavedUse use) {}

    /**
     * The use that was kept beside the open request of whose id these are the first 64 bits, or the first 32, which are all that a program
     * on Windows can hold. Empty if there is none.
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

    /** Moves with every change of the store, also by other processes. */
    public long revision() {
        return store.revision();
    }

    /** For administration, in the transaction: what to throw once it is committed, empty if the operation is done. */
    Optional<HsmException> perform(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction action,
            byte[] data,
            Work work) {
        return perform(tx, state, activePolicy, action, data, work, new ArrayList<>());
    }

    /** Like {@link #perform(GovernedAction, byte[], Work)}, after other changes to the book, whose records are in {@code events}. The operation must be one that needs approval. */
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

    /** Whether an operation could be done now without asking anybody. */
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

    /** Records that an operation failed; no approval is spent on it. */
    void failed(GovernedAction action, Fault fault) {
        audit.refusals().record(action.event(action.action()).failed(fault).build());
    }

    /** The policy in a book with its approvers, empty if none has been put in force yet. */
    static Optional<ActivePolicy> policy(StoreReader tx, GovernanceState state) {
        return state.row(tx, state.policy())
                .map(text ->
                        new ActivePolicy(StoredPolicies.read(text), text, Digests.ofPolicy(text), people(tx, state)));
    }

    /** Stores the approvers. What the removed keys have left behind goes with them, so that enrolling one again revives nothing. */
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
