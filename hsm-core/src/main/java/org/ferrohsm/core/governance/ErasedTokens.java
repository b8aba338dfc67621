// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.Initialisation;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.StoreReader;

/**
 * The tokens that were initialised again and are empty. Their policy still governs what is done in them, but no longer the store:
 * otherwise a token whose approvers are gone would prevent every change of seals for ever.
 *
 * <p>A token may have been initialised twice before it got its policy, so being empty must not lift a policy that guards against
 * erasing. One of format 2 notes the initialisation that it came in, and so shows that its approvers have agreed to a later one.
 */
public record ErasedTokens(Slots slots, StateRoot stateRoot) {
    /** The hint of a policy's row. */
    static byte[] hint(PolicyDocument policy, Initialisation present) {
        return policy.administersEverything()
                ? ByteBuffer.allocate(Long.BYTES).putLong(present.number()).array()
                : new byte[0];
    }

    boolean includes(StoreReader tx, GovernanceState state, ActivePolicy activePolicy) {
        long initialisation = slots.initialisation(tx, state.token()).number();
        boolean isErased = state.hint(state.policy())
                .filter(hint -> hint.length == Long.BYTES)
                .map(hint -> initialisation > ByteBuffer.wrap(hint).getLong())
                .orElse(initialisation > 0
                        && !activePolicy.policy().administered().contains(GovernedOperation.INITIALISE));
        return isErased
                && tx.countObjects(state.token()) == 0
                && new Registry.Rows(tx, state, initialisation).all("").isEmpty()
                // Fails if somebody has only hidden the objects, by deleting their rows.
                && stateRoot.verify(tx, state.token()) == 0;
    }
}
