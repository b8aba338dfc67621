// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Material;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.FetchRules;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.store.api.StoreWriter;

/** The changes that a KMIP client makes to its own keys. They are applied with {@link Authority#KMIP}. */
public final class KmipChanges {
    private KmipChanges() {}

    /**
     * Returns a change that generates or registers a key with this id, in the state planned. {@code marks} are the
     * attributes of {@link KmipKey} that mark it as the client's.
     */
    public static Change add(NamedChange addition, UUID id, AttributeSet marks) {
        return new Change(draft -> {
            if (KmipKey.isHeld(marks)) {
                draft.session.access().rules().hold();
            }
            draft.settings = new KeyStatus(KeyState.PLANNED, draft.time).appliedTo(marks);
            draft.newId = Optional.of(id);
            Material material = addition.material().orElseThrow();
            if (addition.kind() == NamedChange.Kind.GENERATE) {
                new Additions(draft).generate(material, false);
            } else {
                new Additions(draft).register(material);
            }
            draft.steps(Action.ADD)
                    .forEach(step ->
                            requireFetchable(draft, step.object(), step.object().attributes()));
        });
    }

    /**
     * Returns why the policy would not let a KMIP client fetch its held key if the key had these attributes. Returns
     * empty if it would, or if the key is not a held key.
     */
    static Optional<String> fetchDenial(Draft draft, AttributeSet key, Instant now) {
        return draft.policy
                .filter(active -> KmipKey.isHeld(key))
                .flatMap(active -> FetchRules.denial(
                        active.policy(),
                        draft.requesterOf(KmipKey.client(key)),
                        GovernedAction.facts(key),
                        key::flag,
                        now));
    }

    /**
     * Refuses a held key that the policy would not let its client fetch. Otherwise the client would encrypt its data
     * with the key, and find out only at its next start that it cannot get the key back.
     */
    private static void requireFetchable(Draft draft, HsmObject key, AttributeSet after) {
        fetchDenial(draft, after, draft.named.clock().instant()).ifPresent(reason -> {
            throw draft.refuse(
                    draft.has(Action.ADD) ? AuditAction.OBJECT_CREATE : AuditAction.OBJECT_CHANGE,
                    key,
                    Reason.POLICY_DENIED.because("the policy would not let the client fetch this key (" + reason
                            + "): add a rule for \"fetch\" that covers it"));
        });
    }

    /**
     * Returns a change that gives a key the wanted KMIP state. It does nothing if the key already has that state, so
     * that a client can retry.
     */
    public static Change move(UUID id, State wanted) {
        return new Change(draft -> {
            HsmObject key = draft.key.object(id).orElseThrow(NamedKeys::conflict);
            KeyState state = draft.change.state(key);
            // Refuse, because any new state would end an emergency stop, or take the key out of the key archive.
            if (state == KeyState.ARCHIVED || state == KeyState.SUSPENDED) {
                throw draft.refuse(
                        AuditAction.KEY_STATE,
                        key,
                        StateRules.refusal(state, "the key is " + state + ", so its client cannot change its state"));
            }
            if (stateOf(state) == wanted) {
                return;
            }
            if (wanted == State.ACTIVE && state == KeyState.PLANNED) {
                draft.add(Action.ACTIVATE, draft.key, key, "");
                draft.change.move(key, KeyState.ACTIVE, draft.time);
                return;
            }
            Moves.move(
                    draft,
                    key,
                    transition(wanted)
                            .filter(transition -> Moves.origins(transition, key).contains(state))
                            .orElseThrow(() -> Reason.WRONG_STATE.because(
                                    "the key is " + word(stateOf(state)) + ", so it cannot become " + word(wanted)
                                            + (wanted == State.DESTROYED ? ": revoke it first" : ""))));
        });
    }

    private static Optional<Transition> transition(State wanted) {
        return switch (wanted) {
            case DEACTIVATED -> Optional.of(Transition.RETIRE);
            case COMPROMISED -> Optional.of(Transition.COMPROMISE);
            case DESTROYED -> Optional.of(Transition.TRASH);
            case PRE_ACTIVE, ACTIVE -> Optional.empty();
        };
    }

    /** Returns the KMIP state that corresponds to a key's state. */
    public static State stateOf(KeyState state) {
        return switch (state) {
            case PLANNED -> State.PRE_ACTIVE;
            case ACTIVE, SUSPENDED -> State.ACTIVE;
            case RETIRED, ARCHIVED -> State.DEACTIVATED;
            case COMPROMISED -> State.COMPROMISED;
            case TRASHED -> State.DESTROYED;
        };
    }

    private static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns a change that replaces the key's {@link KmipKey#DETAILS}. It also renames the key, if {@code label} is
     * present and {@code key} is the current version.
     *
     * @param indexing further writes, which run in the change's transaction
     */
    public static Change annotate(
            HsmObject key, byte[] details, Optional<String> label, Consumer<StoreWriter> indexing) {
        return new Change(draft -> {
            if (draft.key
                    .object(key.id())
                    .filter(now -> now.version() == key.version())
                    .isEmpty()) {
                throw NamedKeys.conflict();
            }
            draft.change.put(key, KmipKey.DETAILS, AttributeValue.of(details));
            draft.add(Action.ANNOTATE, draft.key, key, "");
            draft.change.alsoWrite(indexing);
            // An older version is not renamed, so that it stays with the other versions of its name.
            label.filter(name -> draft.key.current().map(Version::id).equals(Optional.of(key.id())))
                    .ifPresent(name -> Edits.edit(draft, NamedChange.rename(Target.object(key.id()), name)));
            if (draft.has(Action.RENAME)) {
                requireFetchable(draft, key, draft.change.after(key));
            }
        });
    }
}
