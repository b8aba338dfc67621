// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.ck.Ckk;

/** The type of a signing key of which only the SubjectPublicKeyInfo is known. */
public final class PublicKeyType {
    private static final int HEADER_BYTES = 24;

    /** By the object identifier in DER. {@link KeyType} knows those of the curves. */
    private static final Map<String, KeyType> WITHOUT_CURVE = Map.of(
            "06092a864886f70d010101", KeyType.RSA,
            "0609608648016503040311", KeyType.ML_DSA_44,
            "0609608648016503040312", KeyType.ML_DSA_65,
            "0609608648016503040313", KeyType.ML_DSA_87);

    private PublicKeyType() {}

    public static KeyType of(byte[] info) {
        byte[] header = Arrays.copyOf(info, HEADER_BYTES);
        String hex = HexFormat.of().formatHex(header);
        KeyType ecdsa = KeyType.of(Ckk.CKK_EC, header, 0);
        return WITHOUT_CURVE.entrySet().stream()
                .filter(each -> hex.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(ecdsa == KeyType.OTHER ? KeyType.of(Ckk.CKK_EC_EDWARDS, header, 0) : ecdsa);
    }
}
