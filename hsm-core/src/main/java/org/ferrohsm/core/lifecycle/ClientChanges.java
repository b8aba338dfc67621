// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;

/** Rotation for clients of the HTTP service. It needs no approval, because the policy's administration has approved the client's right to it. */
public record ClientChanges(Lifecycle lifecycle) {
    /** Replaces the key with this label, provided that its newest version is still {@code newest}. */
    public void rotate(Session session, String label, UUID newest) {
        Rotation rotation = new Rotation(lifecycle, session, label);
        if (!rotation.newest().id().equals(newest)) {
            throw Lifecycle.conflict();
        }
        requireSafeToRetire(session, rotation.versions());
        commit(session, change -> rotation.plan(change));
    }

    /** Retires those of these keys that are active. */
    public void retire(Session session, List<HsmObject> keys) {
        requireSafeToRetire(session, keys);
        Transitions transitions = new Transitions(lifecycle, session);
        commit(
                session,
                change -> keys.stream()
                        .filter(key -> change.state(key, key.attributes()) == KeyState.ACTIVE)
                        .forEach(key -> transitions.plan(change, key, Transition.RETIRE)));
    }

    /** A state applies to every copy of a value, so retiring an imported key could retire somebody else's. A key that derives would lose its data. */
    private void requireSafeToRetire(Session session, List<HsmObject> keys) {
        boolean governed = lifecycle.policy(session).isPresent();
        for (HsmObject key : keys) {
            if (KeyStatus.ofValue(key.attributes()).state() == KeyState.ACTIVE
                    && (key.attributes().flag(Cka.CKA_DERIVE)
                            || (governed && !key.attributes().flag(Cka.CKA_LOCAL)))) {
                throw Fault.ACTION_PROHIBITED.because(
                        "a client cannot retire a key that can derive or, under a policy, one that was imported: use `ferrohsm key rotate`");
            }
        }
    }

    private void commit(Session session, Consumer<KeyChange> plan) {
        try (KeyChange change = new KeyChange(lifecycle, session, "")) {
            plan.accept(change);
            lifecycle.governance().performUngoverned(Lifecycle.unlessOutdated(change));
        }
    }
}
