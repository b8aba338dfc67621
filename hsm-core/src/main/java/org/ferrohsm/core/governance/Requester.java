// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.RequesterId;
import org.jspecify.annotations.Nullable;

/**
 * The call in which somebody asks for an operation: who they are, and what approvers and the audit log learn besides.
 *
 * @param purpose what the application says it is doing, for approvers; empty if it says nothing
 * @param session the session's handle, null outside a session
 * @param id what policies and quorums know the requester by
 * @param origin the CI job that the HTTP service has found in the caller's JWT; empty for other callers
 */
public record Requester(
        Actor actor, String purpose, @Nullable Long session, RequesterId id, String origin) {
    public Requester(Actor actor, String purpose, @Nullable Long session, RequesterId id) {
        this(actor, purpose, session, id, "");
    }

    /** The call of a program that acts for itself. */
    public Requester(Actor actor, String purpose, @Nullable Long session) {
        this(actor, purpose, session, RequesterId.ofProgram(actor));
    }
}
