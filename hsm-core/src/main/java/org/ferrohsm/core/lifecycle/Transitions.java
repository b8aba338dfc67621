// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Deed;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.PolicyTags;

/** The state table: which transition starts from which state, and what it does to a key pair. */
record Transitions(Lifecycle lifecycle, Session session) {
    private static Set<KeyState> origins(Transition transition) {
        return switch (transition) {
            case SUSPEND -> EnumSet.of(KeyState.ACTIVE);
            case RESUME -> EnumSet.of(KeyState.SUSPENDED);
            case RETIRE -> EnumSet.of(KeyState.ACTIVE, KeyState.SUSPENDED);
            case COMPROMISE -> EnumSet.of(KeyState.PLANNED, KeyState.ACTIVE, KeyState.SUSPENDED, KeyState.RETIRED);
            case ARCHIVE -> EnumSet.of(KeyState.RETIRED);
            case RECALL -> EnumSet.of(KeyState.ARCHIVED);
            case TRASH -> EnumSet.complementOf(EnumSet.of(KeyState.ACTIVE, KeyState.TRASHED));
            case RESTORE, PURGE -> EnumSet.of(KeyState.TRASHED);
        };
    }

    static boolean destroys(Transition transition) {
        return transition == Transition.TRASH || transition == Transition.PURGE;
    }

    /** Adds the transition of a key to {@code change}. Its public key follows, unless that is protected separately. */
    void plan(KeyChange change, HsmObject key, Transition transition) {
        Optional<HsmException> refusal = refusal(change, key, transition);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        apply(change, key, transition);
        for (HsmObject half : publicKeys(session.access(), key)) {
            if (refusal(change, half, transition).isEmpty() && (!destroys(transition) || isFreeToDestroy(half))) {
                apply(change, half, transition);
            }
        }
    }

    private Optional<HsmException> refusal(KeyChange change, HsmObject key, Transition transition) {
        KeyState state = change.state(key, key.attributes());
        // A public key follows a private key that was destroyed, or whose dates it does not share.
        boolean follows = !key.holdsSecret()
                && state == KeyState.ACTIVE
                && (transition == Transition.TRASH || transition == Transition.ARCHIVE);
        if (!follows && !origins(transition).contains(state)) {
            return Optional.of(Fault.ACTION_PROHIBITED.because("the key is " + state + ", and `"
                    + Lifecycle.name(transition) + "` applies only to keys that are "
                    + origins(transition).stream().map(KeyState::toString).collect(Collectors.joining(" or "))));
        }
        if (!destroys(transition)) {
            return Optional.empty();
        }
        if (!key.attributes().flag(Cka.CKA_DESTROYABLE)) {
            return Optional.of(
                    Fault.ACTION_PROHIBITED.because("the key cannot be destroyed: its CKA_DESTROYABLE is false"));
        }
        return lifecycle
                .policy(session)
                .flatMap(inForce -> inForce.policy()
                        .lifecycleOf(key.attributes())
                        .objection(key.attributes(), lifecycle.clock().instant()))
                .map(Fault.FUNCTION_REJECTED::because);
    }

    private static void apply(KeyChange change, HsmObject key, Transition transition) {
        switch (transition) {
            case SUSPEND -> change.update(key, change.moved(key, KeyState.SUSPENDED));
            case RESUME -> change.update(key, change.moved(key, KeyState.ACTIVE));
            case RETIRE -> change.update(key, change.moved(key, KeyState.RETIRED));
            case COMPROMISE -> change.update(key, change.moved(key, KeyState.COMPROMISED));
            case ARCHIVE -> change.update(key, change.moved(key, KeyState.ARCHIVED));
            case TRASH -> change.update(key, change.moved(key, KeyState.TRASHED));
            case RECALL, RESTORE -> change.update(key, KeyStatus.revealed(key.attributes()));
            case PURGE -> change.delete(key);
        }
    }

    /** Whether the policy lets the key be destroyed without approval and without counting. */
    boolean isFreeToDestroy(HsmObject key) {
        Deed deed = Lifecycle.deed(session, GovernedOperation.DESTROY, key, "destroy");
        return lifecycle
                .policy(session)
                .map(inForce -> lifecycle.governance().decide(inForce, deed) instanceof Decision.Allow allow
                        && allow.limits().isEmpty())
                .orElse(!PolicyTags.has(key.attributes()));
    }

    /** The public keys of a private key that have its id or, if it has none, its label. */
    static List<HsmObject> publicKeys(TokenAccess access, HsmObject key) {
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY) {
            return List.of();
        }
        long name = key.attributes().bytes(Cka.CKA_ID).length > 0 ? Cka.CKA_ID : Cka.CKA_LABEL;
        Template.Builder wanted = Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY);
        for (long type : List.of(name, Cka.CKA_PUBLIC_KEY_INFO, KeyStatus.HIDDEN)) {
            AttributeValue value = key.attributes().get(type);
            if (value != null) {
                wanted.put(type, value);
            }
        }
        return access.loadAll(wanted.build());
    }
}
