// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.access.Callers;
import org.ferrohsm.core.admin.ChangeOperations;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.JwtClaims;
import org.ferrohsm.core.issuer.Issuers;

/** JWT issuers in this process. */
record LocalIssuers(LocalAdministration hsm) implements IssuerOperations {
    @Override
    public List<IssuerInfo> list(long session) {
        return hsm.services().directory().list(hsm.token(session));
    }

    @Override
    public Optional<IssuerInfo> find(String name) {
        return hsm.services().directory().find(name);
    }

    @Override
    public void create(long session, IssuerSettings settings) {
        issuers().create(hsm.session(session), settings);
    }

    @Override
    public void setAudiences(long session, String name, List<String> audiences) {
        issuers().setAudiences(hsm.session(session), name, audiences);
    }

    @Override
    public void importKey(long session, String name, String kid, byte[] publicKey, long keepFor) {
        issuers().importKey(hsm.session(session), name, kid, publicKey, keepFor);
    }

    @Override
    public void rotate(long session, String name) {
        issuers().rotate(hsm.session(session), name);
    }

    @Override
    public void revoke(long session, String name, boolean all) {
        issuers().revoke(hsm.session(session), name, all);
    }

    @Override
    public void remove(long session, String name) {
        issuers().remove(hsm.session(session), name);
    }

    @Override
    public IssuedJwt issue(String credential, String name, JwtRequest order) {
        return hsm.asClient(credential, caller -> hsm.services().signer().issue(caller, name, order));
    }

    @Override
    public void importSecret(long session, String name, String kid, byte[] secret, long keepFor) {
        try {
            issuers().importSecret(hsm.session(session), name, kid, secret, keepFor);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    @Override
    public CheckedJwt verify(String credential, String name, String jwt, Optional<String> audience) {
        return hsm.asClient(credential, caller -> hsm.services().verifier().verify(caller, name, jwt, audience));
    }

    @Override
    public void recordCheck(String credential, String issuer, CheckedJwt jwt) {
        hsm.asClient(credential, caller -> hsm.services().verifier().recordLogin(caller, issuer, jwt));
    }

    @Override
    public void checkJwtCaller(
            String credential,
            ChangeOperations.JwtIdentity identity,
            List<String> conditions,
            List<String> audiences,
            List<String> claims) {
        hsm.asClient(credential, caller -> {
            hsm.services().apply().checkIdentity(caller, identity, conditions);
            hsm.services().claims().check(caller, Callers.of(identity, conditions), audiences, new JwtClaims(claims));
            return true;
        });
    }

    private Issuers issuers() {
        return hsm.services().issuers();
    }
}
