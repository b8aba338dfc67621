// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.HsmObject;

/** The key in a SubjectPublicKeyInfo. Unlike the whole, it is the same in a certificate that names the algorithm differently. */
record PublicKeyBits(String hex) {
    static final PublicKeyBits NONE = new PublicKeyBits("");

    private static final int LONG_FORM = 0x80;

    /** Those of a public key, a private key or a certificate; {@link #NONE} if the object does not tell. */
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

    /** Where the content of the DER element at {@code at} begins, or the end of the bytes. */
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
