// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of a request. The table in the static initialiser lists every possible transition. */
public enum RequestState {
    PENDING,
    APPROVED,
    /** All uses of the approval have been spent. */
    CONSUMED,
    DENIED,
    /** The request was not decided in time, or its approval was not used in time. */
    EXPIRED,
    /** An approver has revoked the request after it was approved. */
    REVOKED,
    /**
     * The request was closed for another reason: for example, the policy, the key or the approvers have changed, or its
     * requester has withdrawn it.
     */
    SUPERSEDED;

    /** What can happen to a request. */
    public enum Event {
        /** An approver approves, and the quorum is not yet reached. */
        APPROVAL,
        /** An approver approves, and the quorum is reached. */
        QUORUM,
        DENIAL,
        REVOCATION,
        /** The deadline for deciding or for using the request has passed. */
        EXPIRY,
        SUPERSESSION,
        /** The approval is used, and has uses left. */
        USE,
        /** The approval is used for the last time. */
        LAST_USE
    }

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<Event, RequestState> next = new EnumMap<>(Event.class);

    static {
        PENDING.on(Event.APPROVAL, PENDING)
                .on(Event.QUORUM, APPROVED)
                .on(Event.DENIAL, DENIED)
                .on(Event.EXPIRY, EXPIRED)
                .on(Event.SUPERSESSION, SUPERSEDED);
        APPROVED.on(Event.REVOCATION, REVOKED)
                .on(Event.EXPIRY, EXPIRED)
                .on(Event.SUPERSESSION, SUPERSEDED)
                .on(Event.USE, APPROVED)
                .on(Event.LAST_USE, CONSUMED);
    }

    private RequestState on(Event event, RequestState state) {
        next.put(event, state);
        return this;
    }

    /** Returns the state after an event, or empty if the event cannot happen in this state. */
    public Optional<RequestState> after(Event event) {
        @Nullable RequestState state = next.get(event);
        return Optional.ofNullable(state);
    }

    /** Whether this state is final. */
    public boolean isOver() {
        return next.isEmpty();
    }
}
