// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.profile.StateRules.Permission;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.LastFetch;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;

/** The one way in which the value of a held key leaves the token (ADR 76). Each fetch has a record of its own, committed first. */
public record HeldKeys(Gate gate, Governance governance, Clock clock, SecureRandom random) {
    /**
     * A secret's bytes or a private key's PKCS#8.
     *
     * @param client the name of the authenticated caller, who has the right to fetch
     * @param credential the id of the one that it has shown
     * @throws HsmException with the reason KEY_CHANGED if the key is no longer as it was read
     */
    public byte[] fetch(Session session, HsmObject key, String client, String credential) {
        if (!KmipKey.isHeld(key.attributes())
                || !KmipKey.client(key.attributes()).equals(client)) {
            throw refuse(
                    session,
                    key,
                    Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                            "the key never leaves the token: only one that this client has created with the right \"fetch\" does"));
        }
        gate.backups().requireSaved(session, AuditAction.KEY_FETCH, key);
        TokenAccess access = session.access();
        boolean hasPolicy = governance.activePolicy(access.token()) != null;
        GovernedAction action = action(session, key, client, hasPolicy);
        PrivateRows rows = new PrivateRows(access.keys(), random);
        Governance.Work work = tx -> {
            // A suspension changes the row, so none that has been confirmed can be missed.
            if (tx.objectVersion(access.token(), key.id()).orElse(0) != key.version()
                    || (!hasPolicy
                            && governance.activePolicy(tx, access.token()).isPresent())) {
                throw Reason.KEY_CHANGED.because("the key or the policy has just changed: try again");
            }
            LastFetch.put(tx, rows, key.id(), clock.instant(), credential);
            return List.of(gate.event(session, AuditAction.KEY_FETCH)
                    .object(key.id(), key.version())
                    .key(GovernedAction.details(key)));
        };
        try (SecretBytes value = gate.mechanisms().codec(key.keyType()).serialise(key)) {
            if (hasPolicy) {
                governance.perform(action, CallBytes.digest(CallBytes.key(key)), work);
            } else {
                governance.performUngoverned(work);
            }
            return value.use(byte[]::clone);
        }
    }

    private GovernedAction action(Session session, HsmObject key, String client, boolean hasPolicy) {
        if (!hasPolicy && PolicyTags.has(key.attributes())) {
            throw refuse(session, key, Gate.noPolicy());
        }
        try {
            StateRules.requireEnabled(key.attributes());
        } catch (HsmException disabled) {
            throw refuse(session, key, disabled);
        }
        KeyState state = gate.states().state(session, key);
        Permission permission = StateRules.toFetch(state);
        boolean recoverable = permission == Permission.WITH_APPROVAL;
        if (permission == Permission.REFUSED || (recoverable && !hasPolicy)) {
            throw refuse(
                    session,
                    key,
                    StateRules.refusal(state, "the key is " + state + ": " + StateGuard.advice(state, recoverable)));
        }
        GovernedAction action = GovernedAction.onKey(
                session.access().token(),
                Gate.requester(session),
                AuditAction.KEY_FETCH,
                GovernedOperation.FETCH,
                key,
                "hand " + KeyWording.version(key) + " to the client " + client);
        return recoverable ? action.asRecovery(state) : action;
    }

    private HsmException refuse(Session session, HsmObject key, HsmException refusal) {
        return gate.refuse(gate.event(session, AuditAction.KEY_FETCH), key, refusal);
    }
}
