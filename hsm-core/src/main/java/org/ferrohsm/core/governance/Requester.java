// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.audit.record.Actor;
import org.jspecify.annotations.Nullable;

/**
 * The caller who asks for an operation.
 *
 * @param purpose what the application says it is doing, for approvers; empty if it says nothing
 * @param session the session's handle, null outside a session
 * @param account what policies and quorums identify the requester by
 * @param origin the CI job that the HTTP service has found in the caller's JWT; empty for other callers
 */
public record Requester(
        Actor actor, String purpose, @Nullable Long session, String account, String origin) {
    public Requester(Actor actor, String purpose, @Nullable Long session, String account) {
        this(actor, purpose, session, account, "");
    }

    /** A program, which is identified by its account and, after a space, the name of its login if it has one. */
    public Requester(Actor actor, String purpose, @Nullable Long session) {
        this(
                actor,
                purpose,
                session,
                actor.login().isEmpty() ? actor.account() : actor.account() + " " + actor.login());
    }
}
