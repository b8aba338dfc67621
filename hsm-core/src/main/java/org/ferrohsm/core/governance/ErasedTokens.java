// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.store.api.StoreReader;

/**
 * Recognises erased tokens: those that were initialised again and are still empty. The policy of such a token still
 * governs what is done in it, but no longer has a say in operations on the whole store. Otherwise a token whose
 * approvers are gone would block every change of seals for ever.
 *
 * <p>A token may have been initialised twice before it got its policy, so being empty is not enough to lift a policy.
 * A policy is stored with the number of the token's initialisation at
 * that time. A higher number then shows that the token was erased under that policy.
 */
public record ErasedTokens(Slots slots, StateRoot stateRoot) {
    /** Returns the hint with which the governance book lists a policy that came in the initialisation with this number. */
    static byte[] hint(long initialisation) {
        return ByteBuffer.allocate(Long.BYTES).putLong(initialisation).array();
    }

    boolean includes(StoreReader tx, GovernanceState state) {
        long initialisation = slots.initialisation(tx, state.token()).number();
        return state.hint(state.policy())
                        .filter(hint -> hint.length == Long.BYTES
                                && initialisation > ByteBuffer.wrap(hint).getLong())
                        .isPresent()
                && isEmpty(tx, state, initialisation, stateRoot);
    }

    static boolean isEmpty(StoreReader tx, GovernanceState state, long initialisation, StateRoot stateRoot) {
        return tx.countObjects(state.token()) == 0
                && new Registry.Rows(tx, state, initialisation).all("").isEmpty()
                // This fails if somebody has only hidden the objects by deleting their rows from the database.
                && stateRoot.verify(tx, state.token()) == 0;
    }
}
