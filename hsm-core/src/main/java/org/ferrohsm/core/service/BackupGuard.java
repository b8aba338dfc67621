// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/** Holds new keys back until they are in a backup, and records the refusal if that takes too long. */
public final class BackupGuard {
    private final Gate gate;

    BackupGuard(Gate gate) {
        this.gate = gate;
    }

    /** Waits until a place of {@code backup.to} has a new key. Nothing may depend on a key that only one disk has. */
    void requireSaved(Session session, AuditAction action, HsmObject key) {
        try {
            session.access().saving().requireUsable(session.access().token(), key);
        } catch (HsmException e) {
            throw e.reason().orElse(null) == Reason.NOT_SAVED ? gate.refuse(gate.event(session, action), key, e) : e;
        }
    }

    /**
     * Waits until a place has the keys among objects that have just been stored. Otherwise a failed call would leave them behind.
     *
     * @param isApproved whether they have cost an approval. Then they stay, and can be used once a place has them
     */
    public void saveOrWithdraw(Session session, List<HsmObject> stored, boolean isApproved) {
        TokenAccess access = session.access();
        access.saving()
                .requireSaved(
                        stored.stream()
                                .filter(HsmObject::isKey)
                                .map(HsmObject::id)
                                .toList(),
                        () -> !isApproved
                                && access.writer()
                                        .withdraw(
                                                access.token(),
                                                object -> gate.event(session, AuditAction.OBJECT_DESTROY)
                                                        .object(object.id(), 0)
                                                        .label(Gate.label(object))
                                                        .detail("reason", "no place of backup.to saved it in time"),
                                                stored));
    }
}
