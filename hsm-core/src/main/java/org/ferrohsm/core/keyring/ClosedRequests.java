// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Locale;
import java.util.UUID;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.service.GovernanceService;

/** What a client is told when the request of its call has ended without a result. */
final class ClosedRequests {
    /** A withdrawn request is stored as superseded, with these words. */
    private static final String WITHDRAWN = "withdrawn by the requester";

    private ClosedRequests() {}

    static HsmException refusal(GovernanceService governance, ClientCall caller, UUID request, RequestState state) {
        Reason reason = switch (state) {
            case DENIED -> Reason.APPROVAL_DENIED;
            case REVOKED -> Reason.APPROVAL_REVOKED;
            case EXPIRED -> Reason.APPROVAL_EXPIRED;
            case CONSUMED -> Reason.APPROVAL_CONSUMED;
            default ->
                governance
                                .request(caller.token(), request)
                                .filter(record -> WITHDRAWN.equals(record.reason()))
                                .isPresent()
                        ? Reason.APPROVAL_WITHDRAWN
                        : Reason.APPROVAL_SUPERSEDED;
        };
        boolean refused = state == RequestState.DENIED || state == RequestState.REVOKED;
        return reason.about(
                request,
                "request " + request + " is "
                        + (reason == Reason.APPROVAL_WITHDRAWN
                                ? "withdrawn"
                                : state.name().toLowerCase(Locale.ROOT))
                        + (reason == Reason.APPROVAL_WITHDRAWN ? "" : why(governance, caller, request))
                        + (refused
                                ? ": the same call is refused for an hour"
                                : ": make the call again, with a new Idempotency-Key if it had one"));
    }

    private static String why(GovernanceService governance, ClientCall caller, UUID request) {
        return governance
                .request(caller.token(), request)
                .filter(record -> record.state() != RequestState.EXPIRED)
                .map(record -> RequestWording.reason(record, governance.people(caller.token())))
                .filter(reason -> !reason.isEmpty())
                .map(reason -> " (" + reason + ")")
                .orElse("");
    }
}
