// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** The approvals for what the SO says of keys: trust, and templates. */
record OfficerApprovals(Gate gate) {
    private static final int LONGEST_DESCRIPTION = 1000;

    /** The approval that the change of a stored object's attributes needs, if any. */
    Optional<GovernedAction> ofChange(Session session, HsmObject before, HsmObject after) {
        Optional<GovernedAction> uses = gate.enforcer().ofChange(session, before, after);
        Optional<GovernedAction> trust = ofTrust(session, before, after);
        // A request has one operation, and neither approval stands for the other.
        if (uses.isPresent() && trust.isPresent()) {
            throw Fault.FUNCTION_REJECTED.because(
                    "this change both trusts a key and changes its uses or dates: make it in two steps");
        }
        return trust.or(() -> uses);
    }

    /** Withdrawing trust never waits. */
    private Optional<GovernedAction> ofTrust(Session session, HsmObject before, HsmObject after) {
        if (isTrusted(before) || !isTrusted(after)) {
            return Optional.empty();
        }
        boolean isCertificate = after.objectClass() == Cko.CKO_CERTIFICATE;
        byte[] value = after.attributes().bytes(isCertificate ? Cka.CKA_VALUE : Cka.CKA_PUBLIC_KEY_INFO);
        return of(
                session,
                GovernedOperation.TRUST,
                before,
                "trust " + KeyWording.version(before) + " (" + before.id() + ")"
                        + (value.length == 0 ? "" : ", whose SHA-256 is " + KeyWording.fingerprint(value))
                        + (isCertificate ? "" : ", so that it can wrap keys that only a trusted key may wrap"));
    }

    /** Does {@code work}, which gives a key a template that can never be removed, with approval if that is needed. */
    void impose(
            Session session,
            HsmObject key,
            long attribute,
            AttributeValue template,
            String text,
            Governance.Work work) {
        String what = "give " + KeyWording.version(key) + " and its copies the " + Cka.name(attribute) + " " + text
                + ", for good";
        Optional<GovernedAction> action = of(session, GovernedOperation.TEMPLATE, key, what);
        if (action.isEmpty()) {
            gate.enforcer().performUngoverned(work);
            return;
        }
        if (what.length() > LONGEST_DESCRIPTION) {
            throw Fault.ARGUMENTS_BAD.because("the template is too long for approvers to read: use fewer attributes");
        }
        HsmObject after =
                key.seenAs(key.attributes().toBuilder().put(attribute, template).build());
        gate.enforcer().perform(action.get(), after, work);
    }

    /** Refuses trust for a new object or a session object, which has no row that approvers could be asked about. */
    void requireNoNewTrust(Session session, AuditAction action, @Nullable HsmObject source, HsmObject object) {
        if (isTrusted(object)
                && (source == null || !isTrusted(source))
                && administers(session, GovernedOperation.TRUST)) {
            throw gate.refuse(
                    session,
                    action,
                    object,
                    0,
                    Reason.POLICY_DENIED.because("trust needs the approval of the policy's administration:"
                            + " store the object without CKA_TRUSTED, and then use `ferrohsm key trust`"));
        }
    }

    private Optional<GovernedAction> of(Session session, GovernedOperation operation, HsmObject key, String what) {
        if (!administers(session, operation)) {
            return Optional.empty();
        }
        return Optional.of(GovernedAction.onKey(
                session.access().token(), Gate.requester(session), AuditAction.OBJECT_CHANGE, operation, key, what));
    }

    private boolean administers(Session session, GovernedOperation operation) {
        ActivePolicy activePolicy = gate.enforcer().activePolicy(session);
        return activePolicy != null && activePolicy.policy().administered().contains(operation);
    }

    private static boolean isTrusted(HsmObject object) {
        return object.attributes().flag(Cka.CKA_TRUSTED);
    }
}
