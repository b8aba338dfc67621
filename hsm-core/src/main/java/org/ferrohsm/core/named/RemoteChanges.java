// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.service.ClientRights;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Checks the changes by name that a remote client makes through Java's key store. Each needs the rights that the
 * PKCS#11 calls with the same effects would need.
 */
final class RemoteChanges {
    private RemoteChanges() {}

    /** Refuses a remote client the kinds of change for which PKCS#11 has no call. */
    static void requireKind(Session session, NamedChange change) {
        boolean possible = switch (change.kind()) {
            case GENERATE, CREATE, KEEP, DESTROY, CERTIFY, STORE_CERTIFICATE -> true;
            case EDIT -> change.tags().isEmpty();
            case ROTATE, MOVE, REPAIR -> false;
        };
        if (!possible) {
            session.application().caller().requireLocal("rotate or repair a key, or change its state or its tags");
        }
    }

    static void requireRights(Draft draft) {
        Session session = draft.session;
        if (session.application().caller().remote() == null) {
            return;
        }
        ClientRights rights = draft.named.gate().rights();
        for (HsmObject object : draft.change.inserted()) {
            if (isSharedIssuer(object)) {
                rights.require(session, AuditAction.OBJECT_CREATE, object, Right.CREATE, "storing an object");
            } else {
                rights.requireStorable(session, AuditAction.OBJECT_CREATE, object);
            }
        }
        draft.change.deleted().forEach(object -> requireDestroy(rights, session, object));
        for (Step step : draft.steps) {
            if (step.object != null) {
                requireRights(rights, draft, step);
            }
        }
    }

    private static void requireRights(ClientRights rights, Draft draft, Step step) {
        Session session = draft.session;
        HsmObject object = step.object();
        switch (step.action) {
            case DESTROY, TRASH, UNCERTIFY -> requireDestroy(rights, session, object);
            case CERTIFY -> {
                rights.require(session, AuditAction.OBJECT_CREATE, object, Right.CREATE, "storing a certificate");
                // A replaced certificate that another certificate chain needs is not deleted, but loses its label. That
                // needs the right to destroy it too.
                step.parts.stream()
                        .filter(part -> !isSharedIssuer(part) && isSharedIssuer(part.seenAs(draft.change.after(part))))
                        .forEach(part -> requireDestroy(rights, session, part));
            }
            case RENAME -> {
                rights.require(session, AuditAction.OBJECT_CHANGE, object, Right.EDIT, "changing a stored object");
                rights.requireName(session, AuditAction.OBJECT_CHANGE, object, step.detail);
            }
            case RELABEL -> {
                if (!draft.has(Action.DESTROY, Action.TRASH)) {
                    rights.require(
                            session, AuditAction.OBJECT_CHANGE, object, Right.ROTATE, "replacing a key's version");
                }
            }
            case ADD, PRESENT -> {}
            default -> session.application().caller().requireLocal("change a key's state or settings");
        }
    }

    private static void requireDestroy(ClientRights rights, Session session, HsmObject object) {
        rights.require(session, AuditAction.OBJECT_DESTROY, object, Right.DESTROY, "destroying a stored object");
    }

    private static boolean isSharedIssuer(HsmObject object) {
        return object.objectClass() == Cko.CKO_CERTIFICATE
                && Version.labelOf(object).isEmpty()
                && object.attributes().bytes(Cka.CKA_ID).length == 0;
    }
}
