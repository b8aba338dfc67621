// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.family.ModuleScope;
import org.ferrohsm.crypto.object.HsmObject;

/** Which mechanisms a token serves, and with what parameters. */
final class MechanismRules {
    private MechanismRules() {}

    static void served(ProfileRules rules, Mechanism mechanism) {
        if (rules.keepsToModule() && !ModuleScope.has(mechanism.type())) {
            throw outsideModule(mechanism.name());
        }
        if (!serves(rules, mechanism)) {
            throw Fault.MECHANISM_INVALID.because("the token's security profile does not allow " + mechanism.name()
                    + ": use another mechanism"
                    + (mechanism.legacy() ? ProfileRules.OR_COMPAT : ", or a token with the profile default"));
        }
    }

    static boolean serves(ProfileRules rules, Mechanism mechanism) {
        if (rules.keepsToModule() && !ModuleScope.has(mechanism.type())) {
            return false;
        }
        boolean legacy = rules.has(Rule.NO_LEGACY) && mechanism.legacy();
        return !legacy && (!rules.has(Rule.APPROVED) || Approved.MECHANISMS.contains(mechanism.type()));
    }

    static void generate(ProfileRules rules, Mechanism mechanism, Template template) {
        if (rules.keepsToModule() && !ModuleScope.generates(mechanism.type(), template)) {
            throw outsideModule(mechanism.name() + " with this size or curve");
        }
    }

    static void deriveFromContext(ProfileRules rules) {
        if (rules.keepsToModule()) {
            throw outsideModule("keys that are derived from a context");
        }
    }

    private static HsmException outsideModule(String what) {
        return Fault.MECHANISM_INVALID.because(
                "with engine = bc-fips, a strict token does only what that module does in approved mode, which excludes "
                        + what + ": use a token with the profile default");
    }

    static void use(ProfileRules rules, HsmObject key, MechanismCall call, long usage) {
        if (rules.has(Rule.NO_PKCS1_DECRYPTION) && call.type() == Ckm.CKM_RSA_PKCS && usage == Cka.CKA_DECRYPT) {
            throw Fault.MECHANISM_INVALID.because(
                    "the token's security profile does not allow PKCS#1 v1.5 decryption: use OAEP");
        }
        LengthRules.use(rules, call);
        NonceRules.refuseChosen(rules, call, usage);
        if (rules.keepsToModule() && !ModuleScope.runs(call.type(), call.parameters(), key, usage)) {
            throw outsideModule(Ckm.name(call.type()) + " for this operation, key or parameter");
        }
    }
}
