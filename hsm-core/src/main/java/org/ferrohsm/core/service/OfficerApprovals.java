// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Optional;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** The approvals for what the SO says of keys: trust, and templates. Only a policy of format 2 asks for them. */
record OfficerApprovals(Gate gate) {
    /** The change by which a stored object becomes trusted, if it must be approved. Withdrawing trust never waits. */
    Optional<GovernedAction> ofTrust(Session session, HsmObject before, HsmObject after) {
        if (isTrusted(before) || !isTrusted(after)) {
            return Optional.empty();
        }
        boolean isCertificate = after.objectClass() == Cko.CKO_CERTIFICATE;
        byte[] value = after.attributes().bytes(isCertificate ? Cka.CKA_VALUE : Cka.CKA_PUBLIC_KEY_INFO);
        return of(
                session,
                GovernedOperation.TRUST,
                before,
                "trust " + GovernedAction.version(before) + " (" + before.id() + ")"
                        + (value.length == 0 ? "" : ", whose SHA-256 is " + GovernedAction.fingerprint(value))
                        + (isCertificate ? "" : ", so that it can wrap keys that only a trusted key may wrap"));
    }

    /** The same for a template, which can never be removed. */
    Optional<GovernedAction> ofTemplate(Session session, HsmObject key, long attribute, String template) {
        return of(
                session,
                GovernedOperation.TEMPLATE,
                key,
                "give " + GovernedAction.version(key) + " and its copies the " + Cka.name(attribute) + " " + template
                        + ", for good");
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
        return Optional.of(new GovernedAction(
                session.access().token(),
                Gate.requester(session),
                AuditAction.OBJECT_CHANGE,
                operation,
                key,
                null,
                null,
                null,
                what));
    }

    private boolean administers(Session session, GovernedOperation operation) {
        ActivePolicy activePolicy = gate.enforcer().activePolicy(session);
        return activePolicy != null && activePolicy.policy().administered().contains(operation);
    }

    private static boolean isTrusted(HsmObject object) {
        return object.attributes().flag(Cka.CKA_TRUSTED);
    }
}
