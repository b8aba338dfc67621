// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.policy.LifecycleRule;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.ObjectWriter;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;

/** Destroys a stored object, or moves it to the trash if the policy asks for that. */
final class Disposal {
    private final Gate gate;
    private final ObjectGuard guard;
    private final KeyStates states;
    private final Clock clock;

    Disposal(Gate gate, ObjectGuard guard, KeyStates states, Clock clock) {
        this.gate = gate;
        this.guard = guard;
        this.states = states;
        this.clock = clock;
    }

    void destroy(Session session, ObjectRef ref, HsmObject object) {
        TokenAccess access = session.access();
        Optional<PolicyDocument> policy =
                Optional.ofNullable(gate.enforcer().activePolicy(session)).map(ActivePolicy::policy);
        LifecycleRule rule = object.isKey() ? LifecycleRule.of(policy, object.attributes()) : LifecycleRule.NONE;
        Optional<String> objection = rule.objection(object.attributes(), clock.instant());
        if (objection.isPresent()) {
            throw gate.refuse(
                    session, AuditAction.OBJECT_DESTROY, object, 0, Reason.POLICY_DENIED.because(objection.get()));
        }
        if (rule.term(LifecycleRule.Term.TRASH).isPresent()
                && gate.states().state(session, object) != KeyState.TRASHED) {
            trash(session, object);
            return;
        }
        AuditEvent.Builder event = gate.event(session, AuditAction.OBJECT_DESTROY)
                .object(object.id(), 0)
                .label(Gate.label(object));
        ObjectWriter writer = access.writer().after(guard.admit(session, AuditAction.OBJECT_DESTROY, object, null));
        Governance.Work work = tx -> List.of(writer.delete(tx, access.keys(), event, ref));
        guard.approval(session, AuditAction.OBJECT_DESTROY, object, List.of())
                .ifPresentOrElse(
                        approval -> approval.perform(work),
                        () -> gate.enforcer()
                                .destroy(session, object, work, () -> writer.delete(access.keys(), event, ref)));
    }

    private void trash(Session session, HsmObject key) {
        TokenAccess access = session.access();
        try (HsmObject trashed =
                key.changed(new KeyStatus(KeyState.TRASHED, clock.millis()).appliedTo(key.attributes()))) {
            AuditEvent.Builder event = gate.event(session, AuditAction.KEY_STATE)
                    .object(key.id(), trashed.version())
                    .detail("label", VersionId.family(key.attributes()))
                    .detail("from", gate.states().state(session, key).toString())
                    .detail("to", KeyState.TRASHED.toString());
            gate.enforcer().destroy(session, key, tx -> {
                states.publish(tx, access.token(), trashed);
                return List.of(access.writer().update(tx, access.keys(), event, trashed));
            });
        }
    }
}
