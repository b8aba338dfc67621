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
 * The other operations that a call effectively performs. Their rules apply too: raw RSA decryption, for example, can sign.
 *
 * @param operations what else
 * @param why whether by the answer itself, or by a key that stays in the token
 * @param ofNothing what it gives besides where it is made of no data
 */
public record ImpliedOperations(Set<GovernedOperation> operations, Ask.Why why, Set<GovernedOperation> ofNothing) {
    /** Nothing else. */
    public static final ImpliedOperations NOTHING = new ImpliedOperations(Set.of(), Ask.Why.GIVEN, Set.of());

    /** All that a key can do whose value somebody has. */
    static final ImpliedOperations EVERYTHING =
            new ImpliedOperations(operations(Gives.ALL_USES), Ask.Why.LEAVES, Set.of());

    /**
     * What a use by a mechanism gives.
     *
     * @param usage the attribute that permits the use
     * @param choosesNonce whether the caller knows the nonce beforehand
     */
    public static ImpliedOperations of(Mechanism mechanism, long usage, boolean choosesNonce) {
        return new ImpliedOperations(
                operations(mechanism.gives().beside(usage, choosesNonce)),
                makesKeys(mechanism, usage) ? Ask.Why.MADE : Ask.Why.GIVEN,
                operations(mechanism.gives().ofNothing(usage)));
    }

    /** What it gives where there are no data. */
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

    /** Whether what comes of a use is a key alone, which has the tags of those it is made of. */
    private static boolean makesKeys(Mechanism mechanism, long usage) {
        KeySetDeriver several = mechanism.setDeriver();
        return usage == Cka.CKA_DERIVE
                ? several == null || several.returnsHandle()
                : usage == Cka.CKA_UNWRAP || usage == Cka.CKA_DECAPSULATE;
    }
}
