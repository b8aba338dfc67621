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

    static void served(ProfileRules policy, Mechanism mechanism) {
        if (!serves(policy, mechanism)) {
            throw Fault.MECHANISM_INVALID.because("the token's security profile does not allow " + mechanism.name());
        }
    }

    static boolean serves(ProfileRules policy, Mechanism mechanism) {
        boolean legacy = policy.has(Rule.NO_LEGACY) && mechanism.legacy();
        return !legacy && (!policy.has(Rule.APPROVED) || Approved.MECHANISMS.contains(mechanism.type()));
    }

    static void use(ProfileRules policy, MechanismCall call, long usage) {
        if (policy.has(Rule.NO_PKCS1_DECRYPTION) && call.type() == Ckm.CKM_RSA_PKCS && usage == Cka.CKA_DECRYPT) {
            throw Fault.MECHANISM_INVALID.because(
                    "the token's security profile does not allow PKCS#1 v1.5 decryption: use OAEP");
        }
        LengthRules.use(policy, call);
        NonceRules.refuseChosen(policy, call, usage);
    }
}
