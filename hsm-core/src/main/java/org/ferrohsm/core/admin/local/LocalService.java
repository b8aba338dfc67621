// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.access.RecordViews;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.audit.AuditAction;
import org.ferrohsm.core.audit.AuditEvent;
import org.ferrohsm.core.audit.AuditLog;
import org.ferrohsm.core.engine.Engines;
import org.ferrohsm.core.engine.WebSignature;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.InForce;
import org.ferrohsm.core.token.Transactions;

/** The calls of the HTTP service in this process. */
record LocalService(LocalAdministration hsm) implements ServiceOperations {
    @Override
    public void checkReady() {
        new Transactions(hsm.runtime().store()).read(tx -> {
            hsm.runtime().anchoring().requireRunning(tx);
            return tx.lastAudit();
        });
hsm.services().logins().endOld();
Engines engines = hsm.runtime().engines();
        KeyPair pair = WebSignature.ES256.generate(engines);
        byte[] message = {1};
        if (!WebSignature.ES256.verifies(
                engines,
                pair.getPublic().getEncoded(),
                message,
                WebSignature.ES256.sign(engines, pair.getPrivate(), message))) {
            throw Fault.DEVICE_ERROR.because("a test signature did not verify");
        }
    }

    @Override
    public Identity identify(String credential) {
        return hsm.asClient(credential, caller -> {
            long slot = caller.session().slot();
            return new Identity(
                    slot,
                    hsm.runtime().slots().tokenInfo(hsm.application(), slot).label(),
                    caller.client(),
                    caller.credential());
        });
    }

    @Override
    public KeyPage keys(String credential, String search, long from, long limit) {
        return hsm.asClient(credential, caller -> hsm.services().rings().list(caller, search, from, limit));
    }

    @Override
    public KeyInfo key(String credential, String label) {
        return hsm.asClient(credential, caller -> hsm.services().rings().describe(caller, label));
    }

    @Override
    public KeyInfo createKey(
            String credential, String label, String type, boolean signs, boolean decrypts, List<String> tags) {
        return hsm.asClient(
                credential, caller -> hsm.services().rings().create(caller, label, type, signs, decrypts, tags));
    }

    @Override
    public KeyInfo rotateKey(String credential, String label) {
        return hsm.asClient(credential, caller -> hsm.services().rings().rotate(caller, label));
    }

    @Override
    public CallResult perform(String credential, KeyCall call, boolean mayAsk, String purpose) {
        return hsm.asClient(credential, caller -> hsm.services().calls().perform(caller, call, mayAsk, purpose));
    }

    @Override
    public CallResult result(String credential, UUID call) {
        return hsm.asClient(credential, caller -> hsm.services().calls().result(caller, call));
    }

    @Override
    public List<RequestInfo> requests(String credential) {
        return hsm.asClient(credential, hsm.services().requests()::list);
    }

    @Override
    public RequestInfo request(String credential, UUID id) {
        return hsm.asClient(credential, caller -> hsm.services().requests().show(caller, id));
    }

    @Override
    public RequestInfo vote(String credential, UUID id, byte[] vote) {
        return hsm.asClient(
                credential, caller -> hsm.services().requests().vote(caller, id, LocalGovernance.decode(vote)));
    }

    @Override
    public RequestInfo voteByPasskey(String credential, UUID id, PasskeyVote vote) {
        return hsm.asClient(credential, caller -> hsm.services().requests().vote(caller, id, vote));
    }

    @Override
    public Optional<byte[]> policy(String credential) {
        return hsm.asClient(credential, caller -> {
            caller.require(Right.REVIEW);
            return hsm.runtime().governance().inForce(caller.token()).map(InForce::text);
        });
    }

    @Override
    public RecordPage records(String credential, String search, long before, long limit) {
        return hsm.asClient(credential, caller -> RecordViews.search(caller, search, before, limit));
    }

    @Override
    public TokenStatus status(String credential) {
        return hsm.asClient(credential, caller -> {
            caller.require(Right.MONITOR);
            List<Long> pending = hsm.services().requests().pendingSince(caller.token());
            return new TokenStatus(
                    RecordViews.count(caller.session().access().store()),
                    pending.size(),
                    pending.stream().findFirst(),
                    hsm.services().clients().nextExpiry(caller.token()),
                    hsm.services().directory().list(caller.token()));
        });
    }

    @Override
    public TraceRecord trace(String credential, String trace, String span, String route) {
        AuditLog log = hsm.runtime().auditLog();
        return hsm.asClient(
                credential,
                caller -> new TraceRecord(
                        log.id(),
                        log.append(AuditEvent.of(AuditAction.CLIENT_TRACE)
                                .actor(caller.session().access().actor())
                                .token(caller.token())
                                .detail("trace", trace)
                                .detail("span", span)
                                .detail("route", route)
                                .build())));
    }
}
//IMPORTS
