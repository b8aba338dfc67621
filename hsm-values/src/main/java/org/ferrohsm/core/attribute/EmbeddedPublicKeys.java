// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.attribute;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Internal. Finds the optional public keys in PKCS#8: that of an ECPrivateKey (RFC 5915), and that of version 2 (RFC 5958). */
public final class EmbeddedPublicKeys {
    private static final String EC_PUBLIC_KEY = "06072a8648ce3d0201";
    private static final int FIELD_0 = 0xa0;
    private static final int FIELD_1 = 0xa1;
    private static final int IMPLICIT_FIELD_1 = 0x81;

    private EmbeddedPublicKeys() {}

    /**
     * Each as a SubjectPublicKeyInfo, unchecked.
     *
     * @throws HsmException WRAPPED_KEY_INVALID if this is not PKCS#8
     */
    public static List<byte[]> of(byte[] pkcs8) {
        List<byte[]> secrets = new ArrayList<>();
        try {
            Der.Reader<HsmException> info = reader(kept(reader(pkcs8).next(Der.SEQUENCE), secrets));
            info.next(Der.INTEGER);
            byte[] algorithm = info.next(Der.SEQUENCE);
            byte[] key = kept(info.next(Der.OCTET_STRING), secrets);
            List<byte[]> found = new ArrayList<>();
            if (HexFormat.of().formatHex(algorithm).startsWith(EC_PUBLIC_KEY)) {
                Der.Reader<HsmException> ec = reader(kept(reader(key).next(Der.SEQUENCE), secrets));
                ec.next(Der.INTEGER);
                kept(ec.next(Der.OCTET_STRING), secrets);
                addLast(ec, algorithm, found);
            }
            addLast(info, algorithm, found);
            return found;
        } finally {
            secrets.forEach(each -> Arrays.fill(each, (byte) 0));
        }
    }

    /** Both structures end with the optional fields [0] and [1], the public key. Some writers tag that of version 2 explicitly. */
    private static void addLast(Der.Reader<HsmException> fields, byte[] algorithm, List<byte[]> found) {
        if (fields.tag() == FIELD_0) {
            fields.next(FIELD_0);
        }
        int tag = fields.tag();
        if (tag == FIELD_1 || tag == IMPLICIT_FIELD_1) {
            byte[] bits = tag == FIELD_1 ? fields.next(tag) : Der.element(Der.BIT_STRING, fields.next(tag));
            found.add(Der.element(Der.SEQUENCE, Der.element(Der.SEQUENCE, algorithm), bits));
        }
    }

    private static byte[] kept(byte[] secret, List<byte[]> secrets) {
        secrets.add(secret);
        return secret;
    }

    private static Der.Reader<HsmException> reader(byte[] encoded) {
        return Der.lenientReader(encoded, Fault.WRAPPED_KEY_INVALID::because);
    }
}
