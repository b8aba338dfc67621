// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Locale;
import java.util.Set;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;

/**
 * What a secret key is for, all its life and in all its copies. The token decides it when it makes the key, and seals it with the
 * key as the vendor attribute CKA_FERROHSM_PURPOSE, which nobody else can set (docs/reference/key-rules.md).
 */
public enum KeyPurpose {
    /** Encrypts, decrypts, signs and verifies. */
    WORK,
    /** Wraps and unwraps other keys. */
    TRANSPORT,
    /** Derives other keys, and makes the MACs of TLS handshakes. */
    DERIVATION,
    /** One of these, which the first use of the key decides. */
    FIRST_USE,
    /**
     * Makes and checks MACs, for an AES key from before keys had a purpose: it may be the copy of one that has wrapped others, and
     * is not wrapped itself.
     */
    AUTHENTICATION,
    /** As {@link #FIRST_USE}, for a key from before keys had a purpose: what it has encrypted can still be opened. */
    MIXED,
    /** Whatever its attributes permit: the key is not sensitive, or whoever has the password has the key. */
    ANY;

    /** CKA_FERROHSM_PURPOSE: CKA_VENDOR_DEFINED | 0x46484d02. */
    public static final long ATTRIBUTE = Cka.CKA_VENDOR_DEFINED | 0x46484d02L;

    private static final Set<Long> FROM_PASSWORDS = Set.of(
            Ckm.CKM_PKCS5_PBKD2,
            Ckm.CKM_PBE_SHA1_DES3_EDE_CBC,
            Ckm.CKM_PBE_SHA1_DES2_EDE_CBC,
            Ckm.CKM_PBA_SHA1_WITH_SHA1_HMAC);

    /** Key types that have wrapped sensitive keys. */
    private static final Set<Long> WRAPPING = Set.of(Ckk.CKK_AES, Ckk.CKK_CHACHA20);

    private static final KeyPurpose[] ALL = values();

    /** Immutable, which its type does not say. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final AttributeValue value =
            AttributeValue.of(name().toLowerCase(Locale.ROOT).replace('_', '-'));

    /** The value of {@link #ATTRIBUTE}. */
    public AttributeValue value() {
        return value;
    }

    /** What a secret key is for. */
    public static KeyPurpose of(AttributeSet key) {
        AttributeValue sealed = key.get(ATTRIBUTE);
        if (sealed == null) {
            return ofOld(key);
        }
        for (KeyPurpose purpose : ALL) {
            if (purpose.value.equals(sealed)) {
                return purpose;
            }
        }
        throw Fault.DEVICE_ERROR.because(
                "a later version of FerroHSM has given the key a purpose that this one does not know");
    }

    /** What a secret key is for that is being made with these attributes. */
    public static KeyPurpose ofNew(AttributeSet key) {
        Set<KeyRole> roles = KeyRole.of(key);
        boolean moves = roles.contains(KeyRole.TRANSPORT);
        boolean derives = roles.contains(KeyRole.DERIVATION);
        boolean works = roles.contains(KeyRole.CIPHER) || roles.contains(KeyRole.SIGNATURE);
        if ((moves && (derives || works)) || (derives && works)) {
            return isBound(key) ? FIRST_USE : ANY;
        }
        return moves ? TRANSPORT : derives ? DERIVATION : WORK;
    }

    /**
     * What a secret key is for that was made before keys had a purpose. Such a key could gain CKA_SIGN, so that one that only
     * signs may be the copy of one that has wrapped others; the other uses were never gained.
     */
    private static KeyPurpose ofOld(AttributeSet key) {
        KeyPurpose purpose = ofNew(key);
        if (!isBound(key)) {
            return purpose;
        }
        Set<KeyRole> roles = KeyRole.of(key);
        if (roles.contains(KeyRole.TRANSPORT)) {
            return TRANSPORT;
        }
        boolean mayHaveWrapped = !roles.contains(KeyRole.CIPHER)
                && !roles.contains(KeyRole.DERIVATION)
                && WRAPPING.contains(key.number(Cka.CKA_KEY_TYPE, -1));
        if (mayHaveWrapped) {
            return AUTHENTICATION;
        }
        return purpose == FIRST_USE ? MIXED : purpose;
    }

    /** Whether a key has one purpose alone. Whoever knows the value or its password has the other uses anyway. */
    private static boolean isBound(AttributeSet key) {
        return key.flag(Cka.CKA_SENSITIVE) && !fromPassword(key.number(Cka.CKA_KEY_GEN_MECHANISM, -1));
    }

    /** Whether who knows the password can repeat what this mechanism generates. */
    public static boolean fromPassword(long mechanism) {
        return FROM_PASSWORDS.contains(mechanism);
    }
}
