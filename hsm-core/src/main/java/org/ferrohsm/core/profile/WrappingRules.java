// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;

/** By what a key may leave. */
final class WrappingRules {
    /** Mechanisms whose wrapped form cannot be changed unnoticed. */
    private static final Set<Long> MECHANISMS = Set.of(
            Ckm.CKM_AES_KEY_WRAP,
            Ckm.CKM_AES_KEY_WRAP_PAD,
            Ckm.CKM_AES_KEY_WRAP_KWP,
            Ckm.CKM_AES_KEY_WRAP_PKCS7,
            Ckm.CKM_RSA_PKCS_OAEP,
            Ckm.CKM_RSA_AES_KEY_WRAP,
            Ckm.CKM_ECDH_AES_KEY_WRAP,
            Ckm.CKM_ECDH_COF_AES_KEY_WRAP,
            Ckm.CKM_ECDH_X_AES_KEY_WRAP,
            Ckm.CKM_AES_GCM,
            Ckm.CKM_AES_CCM,
            Ckm.CKM_CHACHA20_POLY1305);

    private WrappingRules() {}

    /**
     * Other mechanisms would show what is wrapped, by their padding for one. A secret key that is known outside, such as
     * one that was made of a password for a PKCS#12 file, has wrapped no sensitive key here.
     */
    static void unwrapBy(ProfileRules rules, long mechanism, HsmObject key) {
        boolean known = key.objectClass() == Cko.CKO_SECRET_KEY
                && !unknown(key)
                && !key.attributes().flag(Cka.CKA_TRUSTED);
        if (!known) {
            wrapBy(rules, mechanism);
        }
    }

    static void wrapBy(ProfileRules rules, long mechanism) {
        if (rules.has(Rule.WRAPPING_MECHANISMS) && !MECHANISMS.contains(mechanism)) {
            throw Fault.MECHANISM_INVALID.because(
                    Ckm.name(mechanism) + " does not protect the integrity of wrapped keys: use CKM_AES_KEY_WRAP_KWP or"
                            + " CKM_RSA_PKCS_OAEP");
        }
    }

    static void wrap(ProfileRules rules, HsmObject wrappingKey, HsmObject key) {
        AttributeSet outer = wrappingKey.attributes();
        AttributeSet inner = key.attributes();
        boolean trusted = outer.flag(Cka.CKA_TRUSTED);
        if (rules.has(Rule.TRUSTED_WRAPS) && !trusted) {
            throw Fault.KEY_NOT_WRAPPABLE.because(
                    "the wrapping key must be trusted by the SO: see `ferrohsm key trust`");
        }
        if (rules.has(Rule.TRANSPORT_STAYS)
                && !rules.has(Rule.ONE_PURPOSE)
                && (inner.flag(Cka.CKA_WRAP) || inner.flag(Cka.CKA_UNWRAP))
                && key.objectClass() == Cko.CKO_SECRET_KEY) {
            throw Fault.KEY_NOT_WRAPPABLE.because("a secret key that wraps or unwraps cannot be wrapped");
        }
        if (rules.has(Rule.WRAPPING_KEY_UNKNOWN)
                && inner.flag(Cka.CKA_SENSITIVE)
                && !trusted
                && !unknown(wrappingKey)) {
            throw Fault.KEY_NOT_WRAPPABLE.because(
                    "a sensitive key can only be wrapped with a sensitive key generated in this token, or"
                            + " with a key that the SO trusts");
        }
        if (rules.has(Rule.WRAPPING_KEY_STRONG) && Strength.of(key) > Strength.toWrap(wrappingKey)) {
            throw Fault.WRAPPING_KEY_SIZE_RANGE.because("the wrapping key is weaker than the key to be wrapped");
        }
        PurposeRules.wrap(rules, key);
        ReturnRules.wrap(rules, wrappingKey, key);
    }

    /** Whether nobody outside can have the key that opens what this one wraps; of a public key nothing shows it. */
    private static boolean unknown(HsmObject key) {
        AttributeSet attributes = key.attributes();
        return key.objectClass() == Cko.CKO_SECRET_KEY
                && attributes.flag(Cka.CKA_LOCAL)
                && attributes.flag(Cka.CKA_ALWAYS_SENSITIVE)
                && !KeyPurpose.fromPassword(attributes.number(Cka.CKA_KEY_GEN_MECHANISM, -1));
    }
}
