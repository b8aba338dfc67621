// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.Arrays;
import java.util.List;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;

/**
 * Stores and changes shared keys on their front, and their shares on the co-signers.
 *
 * <p>A dealing, which distributes the shares, has its own approval. So these changes need no other than the one that
 * {@link #mark} spends, unless {@link #add} gives a name on the front its first key, which counts as a user's change.
 */
public record SharedVersions(NamedKeys named) {
    /**
     * Stores a new version under the label {@code name}. The private key is the last of {@code objects}, and this
     * method closes them all.
     */
    public void add(Session session, String name, List<HsmObject> objects, boolean retires) {
        try {
            NamedKey key = NamedKey.read(session.access(), name);
            // The change is approved already on a co-signer, whose administration approved joining, and on a front that
            // has marked the version which is replaced.
            boolean approved = SharedKey.isShare(objects.get(objects.size() - 1))
                    || key.current().isPresent();
            named.apply(session, approved ? Authority.CHANGE : Authority.USER, key, Change.addShared(objects, retires));
        } finally {
            objects.forEach(HsmObject::close);
        }
    }

    /**
     * Replaces a key's attributes and secrets with those of its next epoch, that is, the next generation of its shares.
     * This method becomes responsible for closing {@code secrets}.
     */
    public void replace(
            Session session, HsmObject key, AttributeSet attributes, SecretAttributes secrets, String text) {
        TokenAccess access = session.access();
        try (HsmObject next = key.changed(attributes, secrets)) {
            access.writer().replaceSecrets(access.keys(), event(session, AuditAction.OBJECT_CHANGE, next, text), next);
        } finally {
            access.changed(ref(key), false);
        }
    }

    /** Removes the share of a co-signer that has left the group. */
    public void remove(Session session, HsmObject share, String text) {
        TokenAccess access = session.access();
        access.writer()
                .after(named.guard().noting(access.token(), share, null))
                .delete(access.keys(), event(session, AuditAction.OBJECT_DESTROY, share, text), ref(share));
        access.changed(ref(share), true);
    }

    /**
     * Spends the approval to split or to replace a key, and records that in the key's attributes, so that an
     * interrupted dealing needs no second approval.
     */
    public void mark(Session session, HsmObject key, GovernedOperation operation, byte[] group, String text) {
        if (Arrays.equals(key.attributes().bytes(SharedKey.DEALING), group)) {
            return;
        }
        TokenAccess access = session.access();
        AttributeSet.Builder marked = key.attributes().toBuilder().put(SharedKey.DEALING, group);
        if (operation == GovernedOperation.EXPORT) {
            marked.put(Cka.CKA_NEVER_EXTRACTABLE, false);
        }
        try (HsmObject next = key.changed(marked.build())) {
            Governance.Work work = tx -> List.of(
                    access.writer().update(tx, access.keys(), event(session, AuditAction.KEY_SHARE, next, text), next));
            if (named.governance().activePolicy(access.token()) == null && !PolicyTags.has(key.attributes())) {
                named.governance().performUngoverned(work);
            } else {
                named.governance()
                        .perform(
                                GovernedAction.onKey(
                                        access.token(),
                                        Gate.requester(session),
                                        AuditAction.KEY_SHARE,
                                        operation,
                                        key,
                                        text),
                                CallBytes.digest(group),
                                work);
            }
        } finally {
            access.changed(ref(key), false);
        }
    }

    private AuditEvent.Builder event(Session session, AuditAction action, HsmObject key, String text) {
        return named.gate()
                .event(session, action)
                .object(key.id(), key.version())
                .label(NamedKey.nameOf(key))
                .detail("change", text);
    }

    private static ObjectRef ref(HsmObject key) {
        return new ObjectRef(key.id(), true, key.isPrivate());
    }
}
