// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.ck.Ckk;

/** An elliptic curve, and its strength in bits. */
public record NamedCurve(String name, int strength) {
    /** By object identifier (RFC 8410 and its forerunners), and by the names that PKCS#11 also allows. */
    private static final Map<String, NamedCurve> OF_RFC_7748 = Map.of(
            "1.3.6.1.4.1.3029.1.5.1", new NamedCurve("x25519", 128),
            "1.3.6.1.4.1.11591.15.1", new NamedCurve("ed25519", 128),
            "1.3.101.110", new NamedCurve("x25519", 128),
            "curve25519", new NamedCurve("x25519", 128),
            "1.3.101.111", new NamedCurve("x448", 224),
            "curve448", new NamedCurve("x448", 224),
            "1.3.101.112", new NamedCurve("ed25519", 128),
            "edwards25519", new NamedCurve("ed25519", 128),
            "1.3.101.113", new NamedCurve("ed448", 224),
            "edwards448", new NamedCurve("ed448", 224));

    /** The curve that these CKA_EC_PARAMS name. */
    public static Optional<NamedCurve> of(byte[] parameters) {
        ASN1Primitive value;
        try {
            value = ASN1Primitive.fromByteArray(parameters);
        } catch (IOException e) {
            return Optional.empty();
        }
        if (value instanceof ASN1String text) {
            String name = text.getString();
            return Optional.ofNullable(OF_RFC_7748.get(name))
                    .or(() ->
                            Optional.ofNullable(ECNamedCurveTable.getOID(name)).flatMap(NamedCurve::of));
        }
        return value instanceof ASN1ObjectIdentifier id ? of(id) : Optional.empty();
    }

    private static Optional<NamedCurve> of(ASN1ObjectIdentifier id) {
        X9ECParameters curve = ECNamedCurveTable.getByOID(id);
        if (curve == null) {
            return Optional.ofNullable(OF_RFC_7748.get(id.getId()));
        }
        KeyType type = KeyType.of(Ckk.CKK_EC, encoded(id), 0);
        String name = type == KeyType.OTHER ? "ec:" + ECNamedCurveTable.getName(id) : type.toString();
        return Optional.of(new NamedCurve(name, curve.getN().bitLength() / 2));
    }

    private static byte[] encoded(ASN1ObjectIdentifier id) {
        try {
            return id.getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
