// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;

/**
 * A sensitive secret key has one purpose for life. What has two shows its value, or those of the keys below it: whoever decrypts
 * with a wrapping key opens what it wraps, and whoever signs with a master key computes what it derives.
 */
final class PurposeRules {
    private static final Set<Long> USES = Set.of(
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_SIGN,
            Cka.CKA_VERIFY,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE);

    /** The MACs of a TLS handshake, which its master secret makes beside the keys. */
    private static final Set<Long> HANDSHAKE =
            Set.of(Ckm.CKM_TLS_MAC, Ckm.CKM_TLS12_MAC, Ckm.CKM_TLS10_MAC_SERVER, Ckm.CKM_TLS10_MAC_CLIENT);

    /**
     * Decryption by these never shows what the cipher makes of a block of the caller's choice, which is what derivations
     * compute: they apply the cipher's inverse, or check a tag first.
     */
    private static final Set<Long> OPENING = Set.of(
            Ckm.CKM_AES_ECB,
            Ckm.CKM_AES_CBC,
            Ckm.CKM_AES_CBC_PAD,
            Ckm.CKM_AES_GCM,
            Ckm.CKM_AES_CCM,
            Ckm.CKM_CHACHA20_POLY1305);

    /** MACs that never show what the cipher makes of a block, unlike GMAC and CBC-MAC. */
    private static final Set<Long> MACS =
            Set.of(Ckm.CKM_AES_CMAC, Ckm.CKM_AES_CMAC_GENERAL, Ckm.CKM_AES_XCBC_MAC, Ckm.CKM_AES_XCBC_MAC_96);

    private PurposeRules() {}

    /** Uses of a sensitive secret key, and of one that wraps, are given up, never gained, CKA_SIGN included. */
    static void changed(ProfileRules rules, AttributeSet before, AttributeSet after) {
        if (!rules.has(Rule.ONE_PURPOSE) || before.number(Cka.CKA_CLASS, -1) != Cko.CKO_SECRET_KEY) {
            return;
        }
        KeyPurpose purpose = KeyPurpose.of(before);
        if (after.flag(Cka.CKA_TRUSTED) && !before.flag(Cka.CKA_TRUSTED)) {
            requireTrustworthy(after, purpose);
        }
        if (!before.flag(Cka.CKA_SENSITIVE) && purpose != KeyPurpose.TRANSPORT) {
            return;
        }
        for (long use : USES) {
            if (after.flag(use) && !before.flag(use)) {
                throw Fault.ATTRIBUTE_READ_ONLY.because(Cka.name(use) + " of this key can be turned off, but not on");
            }
        }
    }

    /** A key wraps what is sensitive because the SO trusts it: so nobody may read it, nor decrypt with it or a copy. */
    private static void requireTrustworthy(AttributeSet key, KeyPurpose purpose) {
        if (key.flag(Cka.CKA_WRAP) && !isTrustworthy(key, purpose)) {
            throw Fault.ATTRIBUTE_READ_ONLY.because(
                    "a secret wrapping key can be trusted only if it is unreadable and was created with no"
                            + " uses other than CKA_WRAP and CKA_UNWRAP");
        }
    }

    static boolean isTrustworthy(AttributeSet key, KeyPurpose purpose) {
        boolean readable = !key.flag(Cka.CKA_SENSITIVE) && key.flag(Cka.CKA_EXTRACTABLE);
        return !readable && (purpose == KeyPurpose.TRANSPORT || purpose == KeyPurpose.FIRST_USE);
    }

    /** KEY_FUNCTION_NOT_PERMITTED if a secret key is for something else. */
    static void use(ProfileRules rules, HsmObject key, long mechanism, long usage) {
        if (!rules.has(Rule.ONE_PURPOSE) || !isBound(key)) {
            return;
        }
        boolean handshake = HANDSHAKE.contains(mechanism);
        KeyPurpose wanted = handshake ? KeyPurpose.DERIVATION : wanted(usage);
        if (goesOn(key.purpose(), mechanism, usage)) {
            return;
        }
        KeyPurpose purpose = decided(rules, key, wanted);
        boolean fits = purpose == wanted || (handshake && purpose == KeyPurpose.WORK);
        if (!fits) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(refusal(purpose));
        }
    }

    static Set<Long> lostBy(ProfileRules preview, HsmObject key, long mechanism, long usage) {
        KeyPurpose wanted = HANDSHAKE.contains(mechanism) ? KeyPurpose.DERIVATION : wanted(usage);
        if (!preview.has(Rule.ONE_PURPOSE) || !isBound(key) || goesOn(key.purpose(), mechanism, usage)) {
            return Set.of();
        }
        return USES.stream()
                .filter(other -> key.attributes().flag(other)
                        && wanted(other) != wanted
                        && decided(preview, key, wanted(other)) == wanted(other))
                .filter(other -> decided(preview, key, wanted) == wanted)
                .collect(Collectors.toSet());
    }

    /** What a key from before keys had a purpose does in any case. */
    private static boolean goesOn(KeyPurpose purpose, long mechanism, long usage) {
        return switch (purpose) {
            case MIXED -> usage == Cka.CKA_DECRYPT && OPENING.contains(mechanism);
            case AUTHENTICATION -> MACS.contains(mechanism);
            default -> false;
        };
    }

    /** KEY_NOT_WRAPPABLE if a secret key has ever been for wrapping; one that was for nothing yet works from now on. */
    static void wrap(ProfileRules rules, HsmObject key) {
        if (rules.has(Rule.ONE_PURPOSE) && toWrap(rules, key) == KeyPurpose.TRANSPORT) {
            throw Fault.KEY_NOT_WRAPPABLE.because(
                    "a wrapping key, or a copy of one, cannot be wrapped, because it could be unwrapped"
                            + " again to decrypt the keys it wrapped: create another key for export");
        }
    }

    /**
     * What a key is for that is to be wrapped. One from before keys had a purpose is not bound by that: without a
     * CKA_DERIVE_TEMPLATE, whoever may use it can have the keys that it derives anyway.
     */
    static KeyPurpose toWrap(ProfileRules rules, HsmObject key) {
        boolean free = key.purpose() == KeyPurpose.MIXED && !key.attributes().contains(Cka.CKA_DERIVE_TEMPLATE);
        boolean mayHaveWrapped = key.purpose() == KeyPurpose.TRANSPORT || key.purpose() == KeyPurpose.AUTHENTICATION;
        if (key.objectClass() == Cko.CKO_SECRET_KEY && mayHaveWrapped) {
            return KeyPurpose.TRANSPORT;
        }
        return free || !isBound(key) ? KeyPurpose.ANY : decided(rules, key, KeyPurpose.WORK);
    }

    /** What a bound key is for; {@code wanted} if nothing has decided it before. */
    static KeyPurpose decided(ProfileRules rules, HsmObject key, KeyPurpose wanted) {
        KeyPurpose purpose = key.purpose();
        if (purpose == KeyPurpose.MIXED && key.attributes().contains(Cka.CKA_DERIVE_TEMPLATE)) {
            // Its signatures would show keys that the template keeps inside.
            return KeyPurpose.DERIVATION;
        }
        boolean open = purpose == KeyPurpose.FIRST_USE || purpose == KeyPurpose.MIXED;
        return open ? rules.firstUses().purpose(key, wanted) : purpose;
    }

    /** Whether a key is a secret one that has a single purpose. */
    static boolean isBound(HsmObject key) {
        return key.objectClass() == Cko.CKO_SECRET_KEY
                && key.attributes().flag(Cka.CKA_SENSITIVE)
                && key.purpose() != KeyPurpose.ANY;
    }

    private static KeyPurpose wanted(long usage) {
        if (usage == Cka.CKA_WRAP || usage == Cka.CKA_UNWRAP) {
            return KeyPurpose.TRANSPORT;
        }
        return usage == Cka.CKA_DERIVE ? KeyPurpose.DERIVATION : KeyPurpose.WORK;
    }

    private static String refusal(KeyPurpose purpose) {
        String does = switch (purpose) {
            case TRANSPORT -> "wraps and unwraps other keys";
            case DERIVATION -> "derives other keys";
            case AUTHENTICATION -> "computes MACs with CKM_AES_CMAC or CKM_AES_XCBC_MAC";
            default -> "encrypts or signs";
        };
        return "the key already " + does
                + ", and a sensitive key can have only one purpose: create another key for this";
    }
}
