// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import org.ferrohsm.core.audit.Actor;
import org.jspecify.annotations.Nullable;

/**
 * Who asks for something.
 *
 * @param purpose what the application says it is doing, for approvers; empty if it says nothing
 * @param session the session's handle, null outside a session
 */
public record Asker(Actor actor, String purpose, @Nullable Long session) {
    /** The account and, after a space, the name of the login if it has one. Policies and quorums identify a requester by them. */
    public String account() {
        return actor.login().isEmpty() ? actor.account() : actor.account() + " " + actor.login();
    }
}
