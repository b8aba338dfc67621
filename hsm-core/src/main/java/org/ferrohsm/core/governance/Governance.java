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
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.Ballot;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.ledger.Book;
import org.ferrohsm.core.governance.ledger.Ledger;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * What the policy of a token says of an operation, and the operation's consent: an approval is spent, and what it was for
 * is recorded, in one transaction, which alone may release a result.
 */
public final class Governance {
    static final String POLICY = "policy";
    static final String PEOPLE = "people";

    /** How often modules are asked about one deed, if its key or the policy keeps changing. */
    private static final int ATTEMPTS = 4;

    private final Transactions store;
    private final Slots slots;
    private final Ledger ledger;
    private final AuditLog audit;
    private final Desk desk;
    private final Modules modules;
    private final Clock clock;
    private final Map<UUID, Seen> seen = new ConcurrentHashMap<>();

    /** What a book gave when it was last read. */
    private record Seen(byte[] book, @Nullable InForce inForce) {}

    public Governance(
            Transactions store,
            Slots slots,
            Ledger ledger,
            AuditLog audit,
            Ballot ballot,
            SecureRandom random,
            Clock clock) {
        this.store = store;
        this.slots = slots;
        this.ledger = ledger;
        this.audit = audit;
        this.desk = new Desk(ballot, random);
        this.modules = new Modules(store, ledger);
        this.clock = clock;
    }

    /**
     * What governs a token now, null if nothing does. Asked for at every use of a key.
     *
     * @throws HsmException DEVICE_ERROR if it is not as it was written
     */
    public @Nullable InForce inForce(UUID token) {
        byte[] book = slots.governance(token);
        if (book == null) {
            return null;
        }
        Seen known = seen.get(token);
        if (known == null || !Arrays.equals(known.book, book)) {
            InForce present = store.read(tx -> inForce(tx, token)).orElse(null);
            known = new Seen(book, present);
            seen.put(token, known);
            if (present == null || present.policy().modules().isEmpty()) {
                modules.release(token);
            }
        }
        return known.inForce;
    }

    /** What governs a token in the caller's transaction. */
    public Optional<InForce> inForce(StoreReader tx, UUID token) {
        return ledger.read(tx, token).flatMap(book -> policy(tx, book));
    }

    /** What is said of an operation now, without doing or recording anything. */
    public Decision decide(InForce inForce, Deed deed) {
        Decision decision = inForce.policy()
                .decide(deed.asks(), deed.mechanism(), deed.asker().account(), clock.instant());
        if (deed.isSplit()) {
            return decision.and(
                    inForce.policy().administration(), "the policy's own quorum decides on splitting a key");
        }
        if (deed.isReplacement()) {
            return decision.and(
                    inForce.policy().administration(), "the policy's own quorum decides which key takes its place");
        }
        return deed.recovery() ? inForce.policy().forRecovery(decision) : decision;
    }

    /** See {@link #perform(Deed, byte[], Work)}, where there is nothing to do in the transaction. */
    public void perform(Deed deed, byte[] data) {
        perform(deed, data, tx -> List.of(deed.event(deed.action())));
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
     * Does something if the policy allows it and, where it asks for that, it has been approved: approval and deed in one
     * transaction, or neither. Not to be called inside a transaction.
     *
     * @param data digest of what it is done to
     * @throws HsmException FUNCTION_REJECTED if it is not allowed, or not approved: then a request waits for that
     */
    public void perform(Deed deed, byte[] data, Work work) {
        perform(deed, data, null, null, new Execution.Spend(), work);
    }

    /**
     * The same for the use of a key.
     *
     * @param message what modules get, null if it has not been kept for any
     * @param newest gives a key as it is now
     */
    void perform(
            Deed deed,
            byte[] data,
            @Nullable Message message,
            @Nullable UnaryOperator<HsmObject> newest,
            Execution.Mode mode,
            Work work) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Consultation answers = consult(deed, message, newest);
            List<HsmException> refusal = new ArrayList<>();
            boolean decided = store.write(tx -> {
                Book book = book(tx, deed.token());
                InForce inForce = policy(tx, book).orElseThrow(Governance::noPolicy);
                Decision decision = decide(inForce, deed);
                if (!answers.holds(tx, deed.token(), decision)) {
                    return false;
                }
                refusal.clear();
                new Execution(this, tx, book, inForce, deed, new ArrayList<>())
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

    private Consultation consult(Deed deed, @Nullable Message message, @Nullable UnaryOperator<HsmObject> newest) {
        InForce inForce = inForce(deed.token());
        if (inForce == null
                || inForce.policy().modules().isEmpty()
                || !(decide(inForce, deed) instanceof Decision.AsksModules asks)) {
            return Consultation.NONE;
        }
        HsmObject key = deed.key();
        try {
            return Consultation.of(
                    modules, deed, asks.questions(), message, key == null || newest == null ? null : newest.apply(key));
        } catch (HsmException e) {
            failed(deed, e.fault());
            throw e;
        }
    }

    /** Like {@link #decide}, with the answers of the modules unless they need a message that is not given. */
    public Decision explain(InForce inForce, Deed deed, @Nullable Message message) {
        Decision decision = decide(inForce, deed);
        return decision instanceof Decision.AsksModules asks
                        && (message != null || !deed.operation().hasMessage())
                ? Consultation.of(modules, deed, asks.questions(), message, null)
                        .narrow(decision)
                : decision;
    }

    boolean hasModules(UUID token) {
        InForce inForce = inForce(token);
        return inForce != null && !inForce.policy().modules().isEmpty();
    }

    public Modules modules() {
        return modules;
    }

    /** Where a request stands: one whose time is over has expired, whether or not that is on record yet. */
    public RequestState standing(UUID token, UUID request) {
        return store.read(tx -> ledger.read(tx, token)
                .flatMap(book -> desk.find(tx, book, request)
                        .map(dossier -> dossier.isOverdue(book.now()) ? RequestState.EXPIRED : dossier.state()))
                .orElse(RequestState.SUPERSEDED));
    }

    /**
     * Keeps a use beside the request that it waits for, until that is over.
     *
     * @throws HsmException FUNCTION_REJECTED if it is over already
     */
    public void keep(UUID token, UUID request, SavedUse use) {
        store.write(tx -> {
            Book book = book(tx, token);
            if (desk.find(tx, book, request)
                    .filter(each -> !each.state().isOver())
                    .isEmpty()) {
                throw Fault.FUNCTION_REJECTED.because("request " + request + " is closed");
            }
            book.putBeside(tx, Desk.beside(request), use.encode());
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
                .flatMap(book -> desk.all(tx, book).stream()
                        .map(dossier -> dossier.request().id())
                        .filter(request -> request.getMostSignificantBits() == id
                                || request.getMostSignificantBits() >>> Integer.SIZE == id)
                        .findFirst()
                        .flatMap(request -> book.beside(tx, Desk.beside(request))
                                .map(bytes -> new Kept(request, SavedUse.decode(bytes))))));
    }

    private Book book(StoreReader tx, UUID token) {
        return ledger.read(tx, token).orElseThrow(Governance::noPolicy);
    }

    private static HsmException noPolicy() {
        return Reason.NO_POLICY.because("the key has policy tags and no policy is in force");
    }

    /** Moves with every change of the store, also by other processes. */
    public long revision() {
        return store.revision();
    }

    /** For administration, in the transaction: what to throw once it is committed, empty if the deed is done. */
    Optional<HsmException> perform(StoreWriter tx, Book book, InForce inForce, Deed deed, byte[] data, Work work) {
        return perform(tx, book, inForce, deed, data, work, new ArrayList<>());
    }

    /** The same after other changes to the book, whose records are in {@code events}. The deed must be one that needs approval. */
    Optional<HsmException> perform(
            StoreWriter tx,
            Book book,
            InForce inForce,
            Deed deed,
            byte[] data,
            Work work,
            List<AuditEvent.Builder> events) {
        return new Execution(this, tx, book, inForce, deed, events)
                .run(decide(inForce, deed), Consultation.NONE, data, new Execution.Spend(), work);
    }

    /** Whether a deed could be done now without asking anybody. */
    boolean isFree(StoreReader tx, Book book, InForce inForce, Deed deed, byte[] data) {
        return !(decide(inForce, deed) instanceof Decision.NeedsApproval)
                || desk.open(tx, book, deed.subject(data))
                        .filter(dossier -> dossier.state() == RequestState.APPROVED
                                && !dossier.isOverdue(book.now())
                                && desk.isGood(dossier, inForce))
                        .isPresent();
    }

    /** Records that an operation failed; no approval is spent on it. */
    void failed(Deed deed, Fault fault) {
        audit.refusals().record(deed.event(deed.action()).failed(fault).build());
    }

    /** The policy in a book with its approvers, empty if none has been put in force yet. */
    static Optional<InForce> policy(StoreReader tx, Book book) {
        return book.row(tx, POLICY)
                .map(text -> new InForce(read(text), text, Digests.ofPolicy(text), people(tx, book)));
    }

    /** Stores the approvers. What the removed keys have left behind goes with them, so that enrolling one again revives nothing. */
    static void putPeople(StoreWriter tx, Book book, People people) {
        PersonRows.removeLeaving(tx, book, people(tx, book), people);
        book.put(tx, PEOPLE, people.encode(), new byte[0]);
    }

    static People people(StoreReader tx, Book book) {
        try {
            return book.row(tx, PEOPLE).map(People::decode).orElse(People.NOBODY);
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("the list of approvers is damaged", e);
        }
    }

    private static PolicyDocument read(byte[] text) {
        try {
            return PolicyReader.read(text);
        } catch (HsmException e) {
            throw Fault.DEVICE_ERROR.because("the policy in force cannot be read: " + e.getMessage(), e);
        }
    }

    AuditLog audit() {
        return audit;
    }

    Desk desk() {
        return desk;
    }

    Ledger ledger() {
        return ledger;
    }

    Transactions store() {
        return store;
    }
}
