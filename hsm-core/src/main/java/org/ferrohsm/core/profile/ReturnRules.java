// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.jspecify.annotations.Nullable;

/**
 * A wrapped key says nothing but its value, so that what bound it comes back by CKA_UNWRAP_TEMPLATE of the key that unwraps it, or
 * not at all. Whether a key with policy tags leaves is for the token's policy to say.
 */
final class ReturnRules {
    /** What a key says of those that come from it. */
    private static final long[] TEMPLATES = {
        Cka.CKA_DERIVE_TEMPLATE, Cka.CKA_UNWRAP_TEMPLATE, Cka.CKA_DECAPSULATE_TEMPLATE
    };

    private ReturnRules() {}

    /** KEY_NOT_WRAPPABLE if a sensitive key would come back as something else. */
    static void wrap(ProfileRules rules, HsmObject wrappingKey, HsmObject key) {
        AttributeSet inner = key.attributes();
        if (!rules.has(Rule.COMES_BACK_ALIKE) || !inner.flag(Cka.CKA_SENSITIVE)) {
            return;
        }
        Template back = template(wrappingKey, Cka.CKA_UNWRAP_TEMPLATE);
        KeyPurpose purpose = PurposeRules.toWrap(rules, key);
        if (purpose != KeyPurpose.ANY) {
            requireReturn(purpose, comesBackTo(back));
            requireSame(Cka.CKA_ALLOWED_MECHANISMS, inner, back);
        }
        for (long template : TEMPLATES) {
            requireSame(template, inner, back);
        }
    }

    private static void requireReturn(KeyPurpose purpose, KeyPurpose back) {
        if (purpose == KeyPurpose.DERIVATION && back != purpose) {
            throw notWrappable("a derivation key could be unwrapped again as a signing key: use a wrapping key whose"
                    + " CKA_UNWRAP_TEMPLATE has CKA_DERIVE (see `ferrohsm key template`)");
        }
        if (purpose != back) {
            throw notWrappable("the key encrypts or signs, but the wrapping key's CKA_UNWRAP_TEMPLATE would give it"
                    + " another purpose: use another wrapping key");
        }
    }

    private static void requireSame(long attribute, AttributeSet key, Template back) {
        AttributeValue value = key.get(attribute);
        boolean silent = value == null || (!value.isTemplate() && value.length() == 0);
        if (!silent && !Objects.equals(value, back.get(attribute))) {
            throw notWrappable("the key would lose its " + Cka.name(attribute)
                    + " when unwrapped: use a wrapping key whose CKA_UNWRAP_TEMPLATE has the same value");
        }
    }

    /** TEMPLATE_INCONSISTENT if a key is not to come in as what the template asks for, KEY_FUNCTION_NOT_PERMITTED. */
    static void unwrap(ProfileRules rules, HsmObject unwrappingKey, AttributeSet key, boolean loggedIn) {
        if (rules.has(Rule.STAYS_PRIVATE)
                && !loggedIn
                && unwrappingKey.attributes().flag(Cka.CKA_TRUSTED)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("log in to unwrap with a trusted key");
        }
        if (rules.has(Rule.STAYS_PRIVATE) && !isOpen(unwrappingKey) && !key.flag(Cka.CKA_PRIVATE)) {
            throw Fault.TEMPLATE_INCONSISTENT.because("an unwrapped key must be private: leave out CKA_PRIVATE");
        }
        boolean secret = key.number(Cka.CKA_CLASS, -1) == Cko.CKO_SECRET_KEY;
        if (!rules.has(Rule.COMES_BACK_ALIKE) || !secret || isOpen(unwrappingKey)) {
            return;
        }
        KeyPurpose purpose = KeyPurpose.ofNew(key);
        if (purpose != KeyPurpose.ANY && purpose != comesBackTo(template(unwrappingKey, Cka.CKA_UNWRAP_TEMPLATE))) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "an unwrapped key can derive or unwrap only if the unwrapping key's CKA_UNWRAP_TEMPLATE"
                            + " says so (see `ferrohsm key template`); otherwise one key could be unwrapped twice, for"
                            + " two purposes");
        }
    }

    /**
     * TEMPLATE_INCONSISTENT if a key that was sent encapsulated is to be for something else than CKA_DECAPSULATE_TEMPLATE says. Without
     * a template that hides it, whoever may decapsulate it can have its value anyway.
     */
    static void decapsulate(ProfileRules rules, HsmObject privateKey, AttributeSet key) {
        Template template = template(privateKey, Cka.CKA_DECAPSULATE_TEMPLATE);
        if (rules.has(Rule.COMES_BACK_ALIKE)
                && isTrue(template.get(Cka.CKA_SENSITIVE))
                && KeyPurpose.ofNew(key) != comesBackTo(template)) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "the private key's CKA_DECAPSULATE_TEMPLATE fixes the purpose of decapsulated keys: they"
                            + " unwrap if it has CKA_UNWRAP, derive if it has CKA_DERIVE, and otherwise encrypt or sign");
        }
    }

    /** WRAPPED_KEY_INVALID if a private key is about to come in as a secret one. */
    static void unwrapped(ProfileRules rules, long objectClass, boolean privateKey) {
        if (rules.has(Rule.COMES_BACK_ALIKE) && privateKey && objectClass == Cko.CKO_SECRET_KEY) {
            throw Fault.WRAPPED_KEY_INVALID.because("this is a private key, which cannot be unwrapped as a secret one");
        }
    }

    /** Whether whoever may use a secret key can have its value, or open what it unwraps: it protects nothing. */
    private static boolean isOpen(HsmObject key) {
        return key.objectClass() == Cko.CKO_SECRET_KEY
                && !key.attributes().flag(Cka.CKA_TRUSTED)
                && !PurposeRules.isBound(key);
    }

    /** What a key is for that comes in by a CKA_UNWRAP_TEMPLATE, or is derived by a CKA_DERIVE_TEMPLATE. */
    static KeyPurpose comesBackTo(Template template) {
        if (isTrue(template.get(Cka.CKA_UNWRAP))) {
            return KeyPurpose.TRANSPORT;
        }
        return isTrue(template.get(Cka.CKA_DERIVE)) ? KeyPurpose.DERIVATION : KeyPurpose.WORK;
    }

    private static Template template(HsmObject key, long attribute) {
        AttributeValue template = key.attributes().get(attribute);
        return template != null && template.isTemplate() ? template.asTemplate() : Template.EMPTY;
    }

    private static boolean isTrue(@Nullable AttributeValue value) {
        return value != null && value.asBoolean();
    }

    private static HsmException notWrappable(String why) {
        return Fault.KEY_NOT_WRAPPABLE.because(why);
    }
}
