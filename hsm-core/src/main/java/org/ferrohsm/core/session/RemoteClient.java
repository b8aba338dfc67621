// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.token.Confinement;

/** A client on another machine, whose credential has been accepted (ADR 36). */
public interface RemoteClient extends Confinement {
    /**
     * What the client's row says now.
     *
     * @param requester what policies and requests call the client
     */
    record Terms(RequesterId requester, Set<Right> rights) {}

    /** The only token that it sees. */
    UUID token();

    long slot();

    /** What audit records call it, such as {@code client:web}. */
    String login();

    /** Its name, such as {@code web}. */
    default String name() {
        return RequesterId.clientOf(login()).orElseThrow();
    }

    /** The same for all credentials of one client of one token, on every node. */
    default String id() {
        return token() + "/" + login();
    }

    /** The id of its credential, as {@code ferrohsm client list --credentials} shows it. */
    String credentialId();

    /** Of the program's machine, as the relay reports it. */
    String address();

    /** Differs between a client and a later one of the same name. */
    String generation();

    /** Records that a running program goes on with this credential instead of another. */
    void recordRenewal(String program, String earlierCredentialId);

    /** When the credential expires, in milliseconds since 1970. */
    long expires();

    /**
     * The caller for an application that is confined to this client.
     *
     * @param program what the program calls itself
     */
    default Caller caller(String program) {
        return new Caller(CredentialInfo.REMOTE, 0, program, Caller.Privilege.CLIENT, this);
    }

    /** Throws USER_NOT_LOGGED_IN if there is an {@link #objection}. */
    Terms terms();

    /** Logs the session's application in as the user, with a record. Throws PIN_INCORRECT if there is an {@link #objection}. */
    void logIn(Session session);
}
