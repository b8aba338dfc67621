// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.ferrohsm.crypto.object.KeyRole;
import org.ferrohsm.crypto.object.Origin;

/** What a key may be, and become. */
final class KeyRules {
    /** Uses by which plaintext or other keys leave or enter. */
    private static final Set<Long> MOVING =
            Set.of(Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_WRAP, Cka.CKA_UNWRAP, Cka.CKA_DERIVE);

    private KeyRules() {}

    static void made(ProfileRules rules, Origin origin, long generatedBy, AttributeSet key) {
        if (!key.contains(Cka.CKA_KEY_TYPE)) {
            return;
        }
        KeyStrength.require(rules, origin, generatedBy, key);
        // What is not sensitive, or made of a password, is known anyway, and wraps nothing that is not.
        boolean secret = key.number(Cka.CKA_CLASS, -1) == Cko.CKO_SECRET_KEY
                && key.flag(Cka.CKA_SENSITIVE)
                && !KeyPurpose.fromPassword(generatedBy);
        Set<KeyRole> roles = KeyRole.of(key);
        boolean apart = rules.has(Rule.TRANSPORT_APART) && !rules.has(Rule.ONE_PURPOSE);
        if (apart && secret && roles.contains(KeyRole.TRANSPORT) && roles.size() > 1) {
            throw inconsistent("a secret key that wraps or unwraps cannot have other uses");
        }
        if (rules.has(Rule.ONE_ROLE) && roles.size() > 1) {
            throw inconsistent("a key can have only one role, not " + roles);
        }
        if (origin != Origin.UNWRAP) {
            return;
        }
        if (rules.has(Rule.ONE_PURPOSE) && secret && KeyPurpose.ofNew(key) == KeyPurpose.FIRST_USE) {
            throw inconsistent(
                    "an unwrapped key can have only one purpose: encrypting and signing, wrapping, or deriving");
        }
        if (rules.has(Rule.STAYS_SENSITIVE) && !key.flag(Cka.CKA_SENSITIVE)) {
            throw inconsistent("an unwrapped key must be sensitive: leave out CKA_SENSITIVE or set it to true");
        }
        if (rules.has(Rule.UNWRAPPED_DOES_NOT_WRAP) && key.flag(Cka.CKA_WRAP)) {
            throw inconsistent("an unwrapped key cannot wrap other keys: leave out CKA_WRAP");
        }
    }

    static void changed(ProfileRules rules, AttributeSet before, AttributeSet after) {
        if (!before.contains(Cka.CKA_KEY_TYPE)) {
            return;
        }
        boolean open = before.number(Cka.CKA_CLASS, -1) == Cko.CKO_PUBLIC_KEY;
        if (rules.has(Rule.STAYS_PRIVATE) && !open && before.flag(Cka.CKA_PRIVATE) && !after.flag(Cka.CKA_PRIVATE)) {
            throw Fault.ATTRIBUTE_READ_ONLY.because(
                    "a copy must keep CKA_PRIVATE, or it could be used without a login");
        }
        for (long use : MOVING) {
            boolean harmless = open && use != Cka.CKA_WRAP;
            if (rules.has(Rule.USES_NOT_GAINED) && !harmless && after.flag(use) && !before.flag(use)) {
                throw Fault.ATTRIBUTE_READ_ONLY.because(Cka.name(use) + " can be turned off, but not on");
            }
        }
        PurposeRules.changed(rules, before, after);
        if (rules.has(Rule.ONE_ROLE) && KeyRole.of(after).size() > 1) {
            throw Fault.ATTRIBUTE_READ_ONLY.because("a key can have only one role");
        }
    }

    private static HsmException inconsistent(String why) {
        return Fault.TEMPLATE_INCONSISTENT.because(why);
    }
}
