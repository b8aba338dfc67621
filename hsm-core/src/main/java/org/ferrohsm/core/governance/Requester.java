// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.RequesterId;
import org.jspecify.annotations.Nullable;

/**
 * The caller who asks for an operation, with the context that approvers and the audit log are given.
 *
 * @param purpose the purpose that the application states, for approvers; empty if it states none
 * @param session the session's handle; null outside a session
 * @param id the identity by which policies and quorums know the requester
 * @param origin the CI job that the HTTP service has found in the caller's JWT; empty for other callers
 */
public record Requester(
        Actor actor, String purpose, @Nullable Long session, RequesterId id, String origin) {
    public Requester(Actor actor, String purpose, @Nullable Long session, RequesterId id) {
        this(actor, purpose, session, id, "");
    }

    /** Creates the requester for a program that acts for itself. */
    public Requester(Actor actor, String purpose, @Nullable Long session) {
        this(actor, purpose, session, RequesterId.ofProgram(actor));
    }
}
