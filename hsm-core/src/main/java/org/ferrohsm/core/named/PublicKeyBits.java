// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * The {@code subjectPublicKey} field of a SubjectPublicKeyInfo, used to compare public keys. Unlike the whole
 * structure, it is equal even if a certificate identifies the algorithm differently.
 */
record PublicKeyBits(String hex) {
    static final PublicKeyBits NONE = new PublicKeyBits("");

    private static final int LONG_FORM = 0x80;

    /**
     * Returns the bits of a public key, a private key or a certificate, or {@link #NONE} if the object does not contain
     * them.
     */
    static PublicKeyBits of(HsmObject object) {
        return object.prepared(
                PublicKeyBits.class,
                same -> of(
                        object.objectClass() == Cko.CKO_CERTIFICATE
                                ? Chains.parse(object)
                                        .map(each -> each.getPublicKey().getEncoded())
                                        .orElse(new byte[0])
                                : object.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO)));
    }

    static PublicKeyBits of(byte[] info) {
        int algorithm = content(info, 0);
        int parameters = content(info, algorithm);
        if (parameters >= info.length) {
            return NONE;
        }
        long end = parameters + length(info, algorithm + 1, parameters);
        return end < info.length ? new PublicKeyBits(HexFormat.of().formatHex(info, (int) end, info.length)) : NONE;
    }

    /**
     * Returns the offset of the content of the DER element that starts at {@code at}. A truncated or overlong header
     * gives an offset at or beyond the end of {@code der}.
     */
    private static int content(byte[] der, int at) {
        if (at + 1 >= der.length) {
            return der.length;
        }
        int first = Byte.toUnsignedInt(der[at + 1]);
        int more = first < LONG_FORM ? 0 : first - LONG_FORM;
        return more > Integer.BYTES ? der.length : at + 2 + more;
    }

    private static long length(byte[] der, int from, int to) {
        return to - from == 1
                ? Byte.toUnsignedInt(der[from])
                : new BigInteger(1, Arrays.copyOfRange(der, from + 1, to)).longValue();
    }

    boolean isKnown() {
        return !hex.isEmpty();
    }

    boolean matches(PublicKeyBits other) {
        return isKnown() && equals(other);
    }
}
