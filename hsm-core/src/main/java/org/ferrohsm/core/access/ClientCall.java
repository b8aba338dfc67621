// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.UUID;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.Glob;
import org.ferrohsm.core.session.Session;

/** One call of an authenticated client, with a session that no other call uses. */
public final class ClientCall {
    private final ClientLogin login;
    private final ClientLogin.Grant grant;
    private final Session session;

    ClientCall(ClientLogin login, ClientLogin.Grant grant, Session session) {
        this.login = login;
        this.grant = grant;
        this.session = session;
        statePurpose("");
    }

    public Client client() {
        return grant.client();
    }

    public CredentialInfo credential() {
        return grant.credential().info();
    }

    public Session session() {
        return session;
    }

    public UUID token() {
        return session.access().token();
    }

    /** Sets what approvers see as the client's own words. */
    public void statePurpose(String purpose) {
        session.actFor(new Session.Delegation(grant.requester(), purpose));
    }

    /** Ends whatever a failure has left running in the session. */
    public void abortOperations() {
        synchronized (session) {
            session.abortAll();
        }
    }

    /** A cache that lives as long as the credential's login. */
    public <T> T cache(Class<T> type, Supplier<T> empty) {
        return login.cache(type, empty);
    }

    public boolean has(Right right) {
        return client().rights().contains(right);
    }

    /** Whether a key is among the client's. */
    public boolean sees(String label) {
        return Glob.matchesAny(client().keys(), label);
    }

    public void require(Right right) {
        if (!has(right)) {
            throw refuse("does not have the right \"" + right + "\"");
        }
    }

    /** Records a refusal and returns it to be thrown. {@code why} follows the client's name. */
    public HsmException refuse(String why) {
        return login.refuse(session, "the client " + client().name() + " " + why);
    }
}
