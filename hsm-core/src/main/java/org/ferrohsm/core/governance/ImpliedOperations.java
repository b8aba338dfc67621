// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.util.EnumSet;
import java.util.Set;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.policy.Ask;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.mechanism.Mechanism;

/**
 * The other operations that a call effectively performs. Their rules apply too: raw RSA decryption, for example, can
 * sign.
 *
 * @param operations the implied operations
 * @param why whether they follow from the call's output, or from a new key that stays in the token
 * @param ofNothing the further operations that are implied if the call's input is empty
 */
public record ImpliedOperations(Set<GovernedOperation> operations, Ask.Why why, Set<GovernedOperation> ofNothing) {
    /** No implied operations. */
    public static final ImpliedOperations NOTHING = new ImpliedOperations(Set.of(), Ask.Why.GIVEN, Set.of());

    /** Every use of a key, since whoever has the key's value can perform them all. */
    static final ImpliedOperations EVERYTHING =
            new ImpliedOperations(operations(Gives.ALL_USES), Ask.Why.LEAVES, Set.of());

    /**
     * Returns the operations that one use of a mechanism implies.
     *
     * @param usage the attribute that permits the use, such as CKA_DECRYPT
     * @param choosesNonce whether the caller knows the nonce beforehand
     */
    public static ImpliedOperations of(Mechanism mechanism, long usage, boolean choosesNonce) {
        return new ImpliedOperations(
                operations(mechanism.gives().beside(usage, choosesNonce)),
                makesKeys(mechanism, usage) ? Ask.Why.MADE : Ask.Why.GIVEN,
                operations(mechanism.gives().ofNothing(usage)));
    }

    /** Returns the implied operations of a call whose input is empty. */
    ImpliedOperations withoutData() {
        Set<GovernedOperation> all = EnumSet.copyOf(ofNothing);
        all.addAll(operations);
        return new ImpliedOperations(all, why, Set.of());
    }

    private static Set<GovernedOperation> operations(Set<Long> uses) {
        Set<GovernedOperation> operations = EnumSet.noneOf(GovernedOperation.class);
        uses.forEach(use -> operations.add(GovernedOperation.ofUse(use)));
        return operations;
    }

    /**
     * Whether the use's only result is a key in the token. Such a key inherits the tags of the keys that it is made
     * from.
     */
    private static boolean makesKeys(Mechanism mechanism, long usage) {
        KeySetDeriver several = mechanism.setDeriver();
        return usage == Cka.CKA_DERIVE
                ? several == null || several.returnsHandle()
                : usage == Cka.CKA_UNWRAP || usage == Cka.CKA_DECAPSULATE;
    }
}
