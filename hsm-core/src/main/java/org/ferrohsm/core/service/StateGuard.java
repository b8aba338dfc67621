// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.time.Clock;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeyStates;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;

/** Applies the states of keys to their uses, when a use begins and again before any result leaves. */
final class StateGuard {
    private final Gate gate;
    private final KeyStates states;
    private final Clock clock;

    StateGuard(Gate gate, KeyStates states, Clock clock) {
        this.gate = gate;
        this.states = states;
        this.clock = clock;
    }

    long stamp(Session session) {
        return states.stamp(session.access().token());
    }

    KeyState state(Session session, HsmObject key) {
        return StateRules.withDates(
                states.of(session.access().token(), key).state(),
                session.access().rules(),
                key.attributes(),
                clock);
    }

    /**
     * Refuses a use that the states of its keys forbid.
     *
     * @param mayRecover whether an approval can be asked for
     * @return the state because of which the use needs approval, or null
     */
    @Nullable
    KeyState admit(Session session, PolicyEnforcer.Use use, long stamp, boolean mayRecover) {
        UUID token = session.access().token();
        requireNotHeld(session, use.key(), use.other());
        HsmObject wrapped = use.other();
        if (wrapped != null) {
            KeyState state = states.of(token, wrapped, stamp).state();
            if (!state.allowsExport()) {
                throw gate.refuse(
                        session,
                        use.action(),
                        wrapped,
                        use.call().type(),
                        Fault.KEY_NOT_WRAPPABLE.because("the key is " + state + ", so it cannot be wrapped"));
            }
        }
        KeyState state = states.of(token, use.key(), stamp).state();
        StateRules.Permission permission =
                StateRules.permission(state, use.usage(), use.call().type());
        if (permission == StateRules.Permission.ALLOWED) {
            return null;
        }
        boolean recoverable = permission == StateRules.Permission.WITH_APPROVAL;
        if (recoverable && mayRecover) {
            return state;
        }
        throw gate.refuse(
                session,
                use.action(),
                use.key(),
                use.call().type(),
                StateRules.refusal(state, "the key is " + state + ": " + advice(state, recoverable)));
    }

    /** Refuses to continue a use that was admitted at {@code stamp}, if its key has lost the right to it since. */
    void requireStill(Session session, PolicyEnforcer.Use use, long stamp, boolean isRecovery) {
        gate.rights().requireStill(session, use);
        requireNotHeld(session, use.key(), use.other());
        long now = stamp(session);
        if (now != stamp) {
            admit(session, use.withKey(session.access().newest(use.key())), now, isRecovery);
        }
    }

    /** Refuses the keys that another history of the store has restricted, and every copy of them. */
    void requireNotHeld(Session session, HsmObject key, @Nullable HsmObject wrapped) {
        Hold hold = gate.hold();
        if (hold.isNone()) {
            return;
        }
        for (UUID id : hold.stoppedKeys(session.access().token())) {
            HsmObject stopped = session.access().load(id);
            if (stopped != null
                    && stopped.holdsSecret()
                    && (stopped.hasValueOf(key) || (wrapped != null && stopped.hasValueOf(wrapped)))) {
                throw hold.refusal();
            }
        }
    }

    /** What the key's state and dates would say to an operation. */
    StateRules.Permission permission(Session session, HsmObject key, GovernedOperation operation, long mechanism) {
        KeyState state = states.of(session.access().token(), key).state();
        if (operation == GovernedOperation.FETCH) {
            return StateRules.toFetch(state);
        }
        OptionalLong usage =
                operation == GovernedOperation.DIGEST ? OptionalLong.of(Cka.CKA_EXTRACTABLE) : operation.use();
        if (usage.isEmpty()) {
            return operation == GovernedOperation.EXPORT && !state.allowsExport()
                    ? StateRules.Permission.REFUSED
                    : StateRules.Permission.ALLOWED;
        }
        return StateRules.datesAllow(session.access().rules(), key.attributes(), usage.getAsLong(), clock)
                ? StateRules.permission(state, usage.getAsLong(), mechanism)
                : StateRules.Permission.REFUSED;
    }

    /** Why the policy's lifecycle rules keep the key from being destroyed now. */
    Optional<String> retention(ActivePolicy activePolicy, HsmObject key) {
        return activePolicy.policy().lifecycleOf(key.attributes()).objection(key.attributes(), clock.instant());
    }

    static String advice(KeyState state, boolean recoverable) {
        return switch (state) {
            case SUSPENDED -> "`ferrohsm key resume` puts it back in use";
            case ARCHIVED -> "`ferrohsm key recall` brings it back";
            case TRASHED -> "`ferrohsm key restore` brings it back";
            default ->
                recoverable
                        ? "this use needs a policy, and the approval of its administration"
                        : "it cannot protect new data, so use its newest version or another key";
        };
    }
}
