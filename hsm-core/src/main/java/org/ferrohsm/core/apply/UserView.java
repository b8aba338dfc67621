// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.security.SecureRandom;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.CredentialLogins;

/**
 * A user's session for an SO's change, because PKCS#11 hides private keys from the SO. It stays inside the core, and is only used to
 * check keys, and to generate and tag those that a change names.
 */
public final class UserView implements AutoCloseable {
    private final Gate gate;
    private final Session session;

    public UserView(Session officer, SessionService sessions, Gate gate, SecureRandom random) {
        this.gate = gate;
        Application own = officer.application();
        session = sessions.open(
                new Application(own.caller(), own.quota(), own.purpose(), random),
                officer.slot(),
                Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        CredentialLogins.loginAsUser(session.access(), officer.access());
    }

    public Session session() {
        return session;
    }

    @Override
    public void close() {
        gate.sessionsClosed(session.application().close());
    }
}
