// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.approval.VoteCounter;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.BreakGlass;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.RemoteCall;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Stores the requests of a token, and opens, votes on, spends and closes them. Every method works on the token's
 * governance book, inside the caller's transaction.
 */
final class RequestStore {
    private static final EntryCodec<RequestRecord> RECORD =
            EntryCodec.cbor(RequestRecord::encode, RequestStore::decode);
    private static final EntryCodec<SavedUse> USE = EntryCodec.cbor(SavedUse::encode, SavedUse::decode);

    /**
     * The name of the audit detail that marks a break-glass approval or use. Its value is the regular quorum that was
     * bypassed.
     */
    private static final String BREAK_GLASS = "break-glass";

    private static final Duration REVIEW_WITHIN = Duration.ofDays(3650);
    private static final int HINT = 16;
    private static final int NONCE = 32;

    private final VoteCounter voteCounter;
    private final SecureRandom random;

    /**
     * A cache of each token's open requests, by the digests of their rows. It is needed because opening a request
     * examines all open ones.
     */
    private final Map<UUID, Map<ByteBuffer, RequestRecord>> seen = new ConcurrentHashMap<>();

    RequestStore(VoteCounter voteCounter, SecureRandom random) {
        this.voteCounter = voteCounter;
        this.random = random;
    }

    VoteCounter voteCounter() {
        return voteCounter;
    }

    /** Finds the open request for exactly this subject. */
    Optional<RequestRecord> open(StoreReader tx, GovernanceState state, Subject subject) {
        byte[] wanted = subject.hash();
        byte[] hint = Arrays.copyOf(wanted, HINT);
        return state.hints(EntryKind.REQUEST).entrySet().stream()
                .filter(row -> Arrays.equals(row.getValue(), hint))
                .map(row -> state.row(tx, entry(state, row.getKey())).orElseThrow())
                .filter(record -> Arrays.equals(record.request().subject().hash(), wanted))
                .findFirst();
    }

    /** Returns every open request, oldest first. */
    List<RequestRecord> all(StoreReader tx, GovernanceState state) {
        Map<ByteBuffer, RequestRecord> before = seen.getOrDefault(state.token(), Map.of());
        Map<ByteBuffer, RequestRecord> now = new LinkedHashMap<>();
        state.forEachDigest(
                EntryKind.REQUEST,
                (id, digest) -> now.put(
                        digest,
                        Objects.requireNonNullElseGet(
                                before.get(digest),
                                () -> state.row(tx, entry(state, id)).orElseThrow())));
        seen.put(state.token(), now);
        List<RequestRecord> all = new ArrayList<>(now.values());
        all.sort(java.util.Comparator.comparingLong(record -> record.request().opened()));
        return all;
    }

    /** Finds a request by its id, whether it is open or has ended. */
    Optional<RequestRecord> find(StoreReader tx, GovernanceState state, UUID id) {
        StoreEntry<RequestRecord> entry = entry(state, id);
        return state.row(tx, entry)
                .or(() -> state.beside(tx, entry).map(record -> {
                    if (!record.state().isOver()) {
                        throw Fault.DEVICE_ERROR.because(
                                "request " + id + " has been put back to an earlier state: the store has been changed");
                    }
                    return record;
                }));
    }

    /** Opens a request. */
    RequestRecord request(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction governedAction,
            Subject subject,
            ApprovalTerms terms,
            List<AuditEvent.Builder> events) {
        RemoteCall.refuseRepeat("ask for approval");
        makeRoom(tx, state, subject, events);
        KeptSignatures.removeOverdue(tx, state);
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        Long uses = terms.activationUses();
        Request request = new Request(
                Identities.next(random),
                nonce,
                subject,
                governedAction.label(),
                governedAction.tags(),
                governedAction.forRequest(uses),
                governedAction.requester().purpose().isEmpty()
                        ? null
                        : governedAction.requester().purpose(),
                activePolicy.policy().version(),
                activePolicy.hash(),
                terms.quorum(),
                state.now(),
                Math.addExact(state.now(), terms.decideWithin().toMillis()),
                terms.useWithin().toMillis(),
                uses == null ? 1 : uses,
                emergency(state, terms),
                governedAction.requester().actor(),
                terms.passkeys());
        RequestRecord record = RequestRecord.opened(request);
        ChangeRows.keepFiles(tx, state, request, governedAction.batch());
        put(tx, state, record);
        events.add(RequestAudit.opened(governedAction, record));
        return record;
    }

    /** Closes the overdue requests, and one more if the token has reached its limit of open requests. */
    private void makeRoom(StoreWriter tx, GovernanceState state, Subject next, List<AuditEvent.Builder> events) {
        List<RequestRecord> open = new ArrayList<>();
        for (RequestRecord record : all(tx, state)) {
            if (record.isOverdue(state.now())) {
                expire(tx, state, record, events);
            } else {
                open.add(record);
            }
        }
        RequestRoom.toEnd(open, next)
                .ifPresent(record -> end(
                        tx,
                        state,
                        record,
                        RequestState.Event.SUPERSESSION,
                        "the request list was full, and nobody had more open requests than "
                                + record.request().subject().requester(),
                        events));
    }

    private static @Nullable Emergency emergency(GovernanceState state, ApprovalTerms terms) {
        BreakGlass glass = terms.breakGlass();
        return glass == null
                ? null
                : new Emergency(glass.quorum(), glass.after().toMillis(), state.moment());
    }

    /** Opens the review of a break-glass use, unless one is already open. The request's regular quorum decides it. */
    private void review(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction governedAction,
            RequestRecord used,
            List<AuditEvent.Builder> events) {
        Subject subject = new Subject(
                governedAction.token(),
                GovernedOperation.REVIEW,
                used.request().subject().object(),
                used.request().subject().objectVersion(),
                governedAction.mechanism(),
                null,
                used.request().digest(),
                governedAction.requester().id());
        if (open(tx, state, subject).isEmpty()) {
            GovernedAction review = GovernedAction.onKey(
                            governedAction.token(),
                            governedAction.requester(),
                            governedAction.action(),
                            GovernedOperation.REVIEW,
                            governedAction.key(),
                            "review the use in an emergency of request "
                                    + used.request().id())
                    .using(governedAction.mechanism(), null, ImpliedOperations.NOTHING);
            request(
                    tx,
                    state,
                    activePolicy,
                    review,
                    subject,
                    review(used.request().quorum()),
                    events);
        }
    }

    /**
     * Returns the terms of a review by this quorum. Their deadlines are nominal, because a pending review never
     * expires.
     */
    static ApprovalTerms review(Quorum quorum) {
        return new ApprovalTerms(quorum, REVIEW_WITHIN, REVIEW_WITHIN, null, null, false, false, false);
    }

    /**
     * Refuses a break-glass approval while an earlier break-glass use is waiting for its review.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED if there is such a use
     */
    private void requireReviewed(StoreReader tx, GovernanceState state) {
        all(tx, state).stream().filter(RequestStore::isOfEmergency).findFirst().ifPresent(each -> {
            throw Fault.FUNCTION_REJECTED.because(
                    "the last emergency use must be reviewed before the next one: have the approvers decide on its review, request "
                            + each.request().id());
        });
    }

    /**
     * Whether this is the pending review of a break-glass use. The review of a restore differs in that it names no key.
     */
    private static boolean isOfEmergency(RequestRecord record) {
        Subject subject = record.request().subject();
        return subject.operation() == GovernedOperation.REVIEW
                && subject.object() != null
                && record.state() == RequestState.PENDING;
    }

    /**
     * Whether an approved request is still valid under the current policy and approvers. Every vote is verified again.
     *
     * <p>After a voter's removal, the remaining votes may meet only the break-glass quorum. They then count only if the
     * break-glass delay had passed when the request was approved.
     */
    boolean isGood(RequestRecord record, GovernanceState state, ActivePolicy activePolicy) {
        return Arrays.equals(record.request().policyHash(), activePolicy.hash())
                && (voteCounter.isMet(record.request(), record.votes().values(), activePolicy.people())
                        || (record.wasApprovedAfterDelay(state.moment())
                                && isEmergency(record, activePolicy.people())));
    }

    private boolean isEmergency(RequestRecord record, People people) {
        Collection<Vote> votes = record.votes().values();
        return !voteCounter.isMet(record.request(), votes, people)
                && voteCounter.isMetInEmergency(record.request(), votes, people);
    }

    /** Spends one use of an approved request. A break-glass use also opens a review. */
    void use(
            StoreWriter tx,
            GovernanceState state,
            ActivePolicy activePolicy,
            GovernedAction governedAction,
            RequestRecord approved,
            List<AuditEvent.Builder> events) {
        RemoteCall.refuseRepeat("spend an approval");
        RequestRecord next = approved.used();
        put(tx, state, next);
        AuditEvent.Builder use = RequestAudit.about(governedAction.event(AuditAction.APPROVAL_USE), next)
                .detail("approved-by", String.join(",", next.approvedBy()))
                .detail("uses-left", next.usesLeft());
        events.add(use);
        if (isEmergency(approved, activePolicy.people())) {
            use.detail(BREAK_GLASS, approved.request().quorum().toString());
            review(tx, state, activePolicy, governedAction, approved, events);
        }
    }

    /**
     * Checks and stores a vote, and returns the request's new record.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_REJECTED, with the reason, if the vote does not count
     */
    RequestRecord vote(
            StoreWriter tx,
            GovernanceState state,
            People people,
            RequestRecord record,
            Vote vote,
            List<AuditEvent.Builder> events) {
        Emergency way = record.request().emergency();
        boolean mayBeEmergency = way != null
                && way.isOpen(state.moment())
                && !countsOnlyRegularly(tx, state, record.request(), people.with(vote.key()));
        RequestRecord next = voteCounter.cast(record, vote, people, state.now(), mayBeEmergency);
        Approver approver = people.with(vote.key()).orElseThrow();
        boolean emergency = next.state() == RequestState.APPROVED && isEmergency(next, people);
        if (emergency) {
            requireReviewed(tx, state);
        }
        put(tx, state, next);
        AuditEvent.Builder event = RequestAudit.voted(next, vote, approver);
        if (emergency) {
            event.detail(BREAK_GLASS, next.request().quorum().toString());
        }
        events.add(event);
        return next;
    }

    /**
     * Whether a vote must count only towards the regular quorum: the voter is in that quorum, and a break-glass use is
     * waiting for its review. Such a review blocks the next break-glass approval, but must not keep the regular
     * approvers from voting.
     */
    private boolean countsOnlyRegularly(
            StoreReader tx, GovernanceState state, Request request, Optional<Approver> voter) {
        return voter.filter(each -> VoteCounter.isAmong(request.quorum(), each)).isPresent()
                && all(tx, state).stream().anyMatch(RequestStore::isOfEmergency);
    }

    /** Closes a request as expired or superseded, and adds the audit record to {@code events}. */
    void end(
            StoreWriter tx,
            GovernanceState state,
            RequestRecord record,
            RequestState.Event event,
            String why,
            List<AuditEvent.Builder> events) {
        RequestRecord next = record.ended(event, why);
        put(tx, state, next);
        AuditAction action =
                event == RequestState.Event.EXPIRY ? AuditAction.APPROVAL_EXPIRE : AuditAction.APPROVAL_SUPERSEDE;
        events.add(RequestAudit.about(AuditEvent.of(action), next).detail("reason", why));
    }

    void expire(StoreWriter tx, GovernanceState state, RequestRecord record, List<AuditEvent.Builder> events) {
        String why = record.state() == RequestState.PENDING ? "it was not decided in time" : "it was not used in time";
        end(tx, state, record, RequestState.Event.EXPIRY, why, events);
    }

    /** Returns the entry for the saved call that is waiting for a request. It is removed when the request ends. */
    static StoreEntry<SavedUse> savedUse(GovernanceState state, UUID request) {
        return state.entry(EntryKind.REQUEST_RESULT, request).as(USE);
    }

    private static StoreEntry<RequestRecord> entry(GovernanceState state, Object id) {
        return state.entry(EntryKind.REQUEST, id).as(RECORD);
    }

    private static void put(StoreWriter tx, GovernanceState state, RequestRecord record) {
        StoreEntry<RequestRecord> entry = entry(state, record.request().id());
        if (record.state().isOver()) {
            state.retire(tx, entry, record);
            savedUse(state, record.request().id()).remove(tx);
            ChangeRows.dropUndecidedFiles(tx, state, record);
            StaleRequests.forget(tx, state, record.request());
        } else {
            state.put(
                    tx, entry, record, Arrays.copyOf(record.request().subject().hash(), HINT));
        }
    }

    private static RequestRecord decode(byte[] bytes) {
        try {
            return RequestRecord.decode(bytes);
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("a request is damaged", e);
        }
    }
}
