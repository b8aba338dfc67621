// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.jspecify.annotations.Nullable;

/**
 * A request together with its state and its votes. It is immutable: each event returns a new record.
 *
 * @param request what is asked for
 * @param state the request's current state
 * @param votes each approver's latest vote, by the approver's name
 * @param usableUntil when the approval expires, in milliseconds since 1970-01-01T00:00Z; null until the request is
 *     approved
 * @param usesLeft how many more times the approval may be used
 * @param reason why the request ended; null if it is still open or its state says enough
 */
public record RequestRecord(
        Request request,
        RequestState state,
        SortedMap<String, Vote> votes,
        @Nullable Long usableUntil,
        long usesLeft,
        @Nullable String reason) {
    private static final long FORMAT = 1;

    public RequestRecord {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }

    /** Returns the record of a request that has just been opened: pending, and without votes. */
    public static RequestRecord opened(Request request) {
        return new RequestRecord(request, RequestState.PENDING, new TreeMap<>(), null, request.uses(), null);
    }

    /**
     * Whether the deadline for deciding the request, or for using its approval, has passed. A pending review is never
     * overdue, so that nobody can get rid of it by setting the clock forward.
     */
    public boolean isOverdue(long now) {
        return (state == RequestState.PENDING && now >= request.decideBy() && !request.isReview())
                || (state == RequestState.APPROVED && usableUntil != null && now >= usableUntil);
    }

    /**
     * Whether this is a review that has reached its quorum. Nothing uses the approval of a review, so the review is
     * then finished.
     */
    public boolean isReviewed() {
        return state == RequestState.APPROVED && request.isReview();
    }

    /** Whether the request's break-glass delay had already passed when the request was approved. */
    public boolean wasApprovedAfterDelay(GovernanceTime.Mark now) {
        Emergency emergency = request.emergency();
        return emergency != null
                && usableUntil != null
                && emergency.isOpen(now)
                && usableUntil - request.useWithin() - request.opened() >= emergency.after();
    }

    /** Returns the record after a vote. {@code enough} says whether the quorum is reached with this vote. */
    public RequestRecord voted(String approver, Vote vote, boolean enough, long now) {
        SortedMap<String, Vote> more = new TreeMap<>(votes);
        more.put(approver, vote);
        return switch (vote.verdict()) {
            case APPROVE -> {
                RequestState next = after(enough ? RequestState.Event.QUORUM : RequestState.Event.APPROVAL);
                Long until = enough ? Long.valueOf(Math.addExact(now, request.useWithin())) : null;
                yield new RequestRecord(request, next, more, until, usesLeft, null);
            }
            case DENY ->
                new RequestRecord(
                        request, after(RequestState.Event.DENIAL), more, usableUntil, usesLeft, "by " + approver);
            case REVOKE ->
                new RequestRecord(
                        request, after(RequestState.Event.REVOCATION), more, usableUntil, usesLeft, "by " + approver);
        };
    }

    /** Returns the record after one use of the approval. */
    public RequestRecord used() {
        RequestState next = after(usesLeft > 1 ? RequestState.Event.USE : RequestState.Event.LAST_USE);
        return new RequestRecord(request, next, votes, usableUntil, usesLeft - 1, null);
    }

    /** Returns the record after an event other than a vote or a use has ended the request. */
    public RequestRecord ended(RequestState.Event event, String why) {
        return new RequestRecord(request, after(event), votes, usableUntil, usesLeft, why);
    }

    private RequestState after(RequestState.Event event) {
        return state.after(event)
                .orElseThrow(() -> Fault.FUNCTION_REJECTED.because("request " + request.id() + " is "
                        + state.name().toLowerCase(java.util.Locale.ROOT) + (reason == null ? "" : " (" + reason + ")")
                        + ": nothing was changed"));
    }

    /** Encodes the record as canonical CBOR. */
    public byte[] encode() {
        SortedMap<CborValue.Key, CborValue> cast = new TreeMap<>();
        votes.forEach((name, vote) -> cast.put(new CborValue.Text(name), new CborValue.Bytes(vote.encode())));
        RecordFields fields = new RecordFields();
        fields.put(1, FORMAT);
        fields.put(2, request.encode());
        fields.put(3, state.name());
        if (!cast.isEmpty()) {
            fields.put(4, new CborValue.Dictionary(cast));
        }
        fields.put(5, usableUntil);
        fields.put(6, usesLeft);
        fields.put(7, reason);
        return CborWriter.encode(fields.dictionary());
    }

    /** Parses the output of {@link #encode}. Throws {@link CborException} for any other input. */
    public static RequestRecord decode(byte[] bytes) {
        RecordFields fields = RecordFields.parseSealed(bytes);
        if (fields.number(1) != FORMAT) {
            throw new CborException("unsupported format version");
        }
        RequestRecord record = new RequestRecord(
                Request.decode(fields.anyBytes(2)),
                state(fields.text(3)),
                votes(fields.optionalDictionary(4)),
                fields.optionalNumber(5),
                fields.number(6),
                fields.optionalText(7));
        fields.requireNoMore();
        return record;
    }

    private static RequestState state(String name) {
        try {
            return RequestState.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw new CborException("unknown state: " + name);
        }
    }

    private static SortedMap<String, Vote> votes(CborValue.Dictionary cast) {
        SortedMap<String, Vote> votes = new TreeMap<>();
        cast.entries().forEach((key, value) -> {
            if (!(key instanceof CborValue.Text name) || !(value instanceof CborValue.Bytes vote)) {
                throw new CborException("the votes are malformed");
            }
            votes.put(name.value(), Vote.decode(vote.value()));
        });
        return votes;
    }

    /** Returns the names of the approvers whose latest vote is an approval. */
    public List<String> approvedBy() {
        List<String> names = new ArrayList<>();
        votes.forEach((name, vote) -> {
            if (vote.verdict() == Verdict.APPROVE) {
                names.add(name);
            }
        });
        return names;
    }
}
