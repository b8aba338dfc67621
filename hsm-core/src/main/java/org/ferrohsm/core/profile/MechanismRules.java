// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.Mechanism;

/** Which mechanisms a token serves, and with what parameters. */
final class MechanismRules {
    private MechanismRules() {}

    static void served(ProfileRules rules, Mechanism mechanism) {
        if (!serves(rules, mechanism)) {
            throw Fault.MECHANISM_INVALID.because("the token's security profile does not allow " + mechanism.name());
        }
    }

    static boolean serves(ProfileRules rules, Mechanism mechanism) {
        boolean legacy = rules.has(Rule.NO_LEGACY) && mechanism.legacy();
        return !legacy && (!rules.has(Rule.APPROVED) || Approved.MECHANISMS.contains(mechanism.type()));
    }

    static void use(ProfileRules rules, MechanismCall call, long usage) {
        if (rules.has(Rule.NO_PKCS1_DECRYPTION) && call.type() == Ckm.CKM_RSA_PKCS && usage == Cka.CKA_DECRYPT) {
            throw Fault.MECHANISM_INVALID.because(
                    "the token's security profile does not allow PKCS#1 v1.5 decryption: use OAEP");
        }
        LengthRules.use(rules, call);
        NonceRules.refuseChosen(rules, call, usage);
    }
}
