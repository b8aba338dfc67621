// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.NewKey;

/** The key that a derivation makes of its bytes, and the length that it gets (PKCS#11 3.2 section 5.18.5). */
final class DerivedKey {
    private DerivedKey() {}

    /**
     * The length of a key of {@code keyType} for this template: CKA_VALUE_LEN, or the type's own length, or {@code
     * natural} where the template is silent and the type allows it.
     *
     * @throws org.ferrohsm.core.fault.HsmException TEMPLATE_INCONSISTENT, TEMPLATE_INCOMPLETE, KEY_SIZE_RANGE
     */
    static int length(Template template, long keyType, int natural) {
        SecretKeyType type = SecretKeyType.of(keyType);
        if (type == null) {
            throw Fault.TEMPLATE_INCONSISTENT.because("keys of type " + Ckk.name(keyType) + " cannot be derived");
        }
        AttributeValue given = template.get(Cka.CKA_VALUE_LEN);
        if (given == null && !type.hasOneLength() && !type.isOfAnyLength()) {
            throw Fault.TEMPLATE_INCOMPLETE.because("CKA_VALUE_LEN is required");
        }
        long silent = type.hasOneLength() ? type.max() : natural;
        long length = given == null ? silent : given.asLong();
        if (!type.isLength(length)) {
            throw Fault.KEY_SIZE_RANGE.because("invalid length for this key type: " + length + " bytes");
        }
        return (int) length;
    }

    /**
     * The length of a key from a secret that has been agreed on a curve. As in SoftHSM2, a CKA_VALUE_LEN of zero is none, and an
     * AES key without one is the longest that the secret fills.
     */
    static int agreedLength(Template template, long keyType, int secret) {
        AttributeValue given = template.get(Cka.CKA_VALUE_LEN);
        if (given != null && given.asLong() != 0) {
            return length(template, keyType, secret);
        }
        return keyType == Ckk.CKK_AES
                ? Math.max(16, Math.min(32, secret / 8 * 8))
                : length(Template.EMPTY, keyType, secret);
    }

    /** A key of these bytes, which it takes over. */
    static NewKey of(long keyType, SecretBytes value) {
        SecretKeyType type = SecretKeyType.of(keyType);
        return SecretKeyCodec.newKey(type != null && type.hasParity() ? DesParity.adjusted(value) : value);
    }

    /**
     * The key that the template asks for, cut from the front of {@code material}, which is wiped.
     *
     * @throws org.ferrohsm.core.fault.HsmException TEMPLATE_INCONSISTENT if it asks for more bytes than there are
     */
    static NewKey cut(Template template, long keyType, byte[] material) {
        try {
            int length = length(template, keyType, material.length);
            if (length > material.length) {
                throw Fault.TEMPLATE_INCONSISTENT.because("the requested key is longer than the derivation's output");
            }
            return of(keyType, SecretBytes.adopt(Arrays.copyOf(material, length)));
        } finally {
            Arrays.fill(material, (byte) 0);
        }
    }
}
