// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.LifecycleRule;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;

/**
 * Defines which transition can start from which state, and plans changes of state. It plans destructions too, because
 * the policy may turn one into a move to the trash.
 */
final class Moves {
    private Moves() {}

    /**
     * Returns the states from which a transition can start for this key. A KMIP client's key can also be suspended
     * while it is planned or retired, because the client can fetch it in those states and the emergency stop must
     * prevent that. It can also be retired while it is planned.
     */
    static Set<KeyState> origins(Transition transition, HsmObject key) {
        Set<KeyState> origins = origins(transition);
        if (KmipKey.is(key.attributes()) && transition == Transition.SUSPEND) {
            origins.addAll(Set.of(KeyState.PLANNED, KeyState.RETIRED));
        } else if (KmipKey.is(key.attributes()) && transition == Transition.RETIRE) {
            origins.add(KeyState.PLANNED);
        }
        return origins;
    }

    /** Returns whether a key is in a state from which it can be suspended. */
    static boolean canBeSuspended(Draft draft, HsmObject key) {
        return Additions.mayBeInUse(key) && origins(Transition.SUSPEND, key).contains(draft.change.state(key));
    }

    static Set<KeyState> origins(Transition transition) {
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

    static void move(Draft draft, HsmObject key, Transition transition) {
        boolean undoes = undoesRevocation(draft, key, transition);
        if (!undoes) {
            check(draft, key, transition);
        }
        Step step = draft.add(
                actionOf(transition),
                draft.key,
                key,
                undoes ? draft.change.state(key).toString() : "");
        switch (transition) {
            case SUSPEND, RESUME, RETIRE, COMPROMISE ->
                draft.change.move(key, step.valueState().orElseThrow(), draft.time);
            case ARCHIVE -> draft.change.move(key, KeyState.ARCHIVED, draft.time);
            case TRASH -> draft.change.move(key, KeyState.TRASHED, draft.time);
            case RECALL, RESTORE -> draft.change.update(key, KeyStatus.revealed(draft.change.after(key)));
            case PURGE -> draft.change.delete(key);
        }
        if (destroys(transition)) {
            draft.disposed.add(key);
        }
    }

    static Action actionOf(Transition transition) {
        return transition == Transition.PURGE ? Action.DESTROY : Action.valueOf(transition.name());
    }

    /**
     * Returns whether a user resumes a KMIP client's key that is retired or compromised. A KMIP client revokes its keys
     * without approval, so a revocation must not be final. No client can undo one.
     */
    private static boolean undoesRevocation(Draft draft, HsmObject key, Transition transition) {
        return transition == Transition.RESUME
                && draft.authority == Authority.USER
                && KmipKey.is(key.attributes())
                && !Version.isHidden(key)
                && isRevoked(draft.change.status(key).state());
    }

    static boolean isRevoked(KeyState state) {
        return state == KeyState.RETIRED || state == KeyState.COMPROMISED;
    }

    /** Refuses a transition that the key's state, its attributes or the policy's lifecycle rules do not allow. */
    static void check(Draft draft, HsmObject key, Transition transition) {
        if (!key.isKey()) {
            throw Fault.KEY_HANDLE_INVALID.because("only the state of a stored key can be changed");
        }
        String verb = transition.name().toLowerCase(Locale.ROOT);
        KeyState state = draft.change.state(key);
        // An active public key can be archived or trashed by itself, to follow a private key that was destroyed, or
        // that has other dates.
        boolean follows = !key.holdsSecret()
                && state == KeyState.ACTIVE
                && (transition == Transition.TRASH || transition == Transition.ARCHIVE);
        if (!follows && !origins(transition, key).contains(state)) {
            throw draft.refuse(
                    AuditAction.KEY_STATE,
                    key,
                    Fault.ACTION_PROHIBITED.because(
                            "the key is " + state + ", and `" + verb + "` applies only to keys that are "
                                    + origins(transition, key).stream()
                                            .map(KeyState::toString)
                                            .collect(Collectors.joining(" or "))));
        }
        if (!destroys(transition)) {
            return;
        }
        if (draft.authority == Authority.JOB && !Approvals.isFreeToDestroy(draft, key)) {
            throw Fault.FUNCTION_REJECTED.because(
                    "the policy restricts destroying the key: use `ferrohsm key " + verb + "`");
        }
        requireDestroyable(draft, AuditAction.KEY_STATE, key);
    }

    private static boolean destroys(Transition transition) {
        return transition == Transition.TRASH || transition == Transition.PURGE;
    }

    /**
     * Destroys an object of the named key {@code of}, or moves it to the trash if the policy's lifecycle rules say so.
     */
    static void destroy(Draft draft, NamedKey of, HsmObject object) {
        requireDestroyable(draft, AuditAction.OBJECT_DESTROY, object);
        draft.disposed.add(object);
        if (lifecycle(draft, object).term(LifecycleRule.Term.TRASH).isPresent()
                && object.ownStatus().state() != KeyState.TRASHED) {
            draft.add(Action.TRASH, of, object, "");
            draft.change.move(object, KeyState.TRASHED, draft.time);
        } else {
            draft.add(Action.DESTROY, of, object, "");
            draft.change.delete(object);
        }
    }

    private static void requireDestroyable(Draft draft, AuditAction action, HsmObject object) {
        if (!object.attributes().flag(Cka.CKA_DESTROYABLE) && draft.isAdministered(object)) {
            draft.needsAdministration = true;
            draft.remarks.add("the CKA_DESTROYABLE of " + KeyWording.quoted(object) + " is false");
        } else if (!object.attributes().flag(Cka.CKA_DESTROYABLE)) {
            throw draft.refuse(
                    action,
                    object,
                    Fault.ACTION_PROHIBITED.because(
                            "the " + EffectText.kind(object) + " cannot be destroyed: its CKA_DESTROYABLE is false"));
        }
        Optional<String> objection = lifecycle(draft, object)
                .objection(object.attributes(), draft.named.clock().instant());
        if (objection.isPresent()) {
            throw draft.refuse(action, object, Reason.POLICY_DENIED.because(objection.get()));
        }
    }

    private static LifecycleRule lifecycle(Draft draft, HsmObject object) {
        return object.isKey()
                ? LifecycleRule.of(draft.policy.map(ActivePolicy::policy), object.attributes())
                : LifecycleRule.NONE;
    }
}
