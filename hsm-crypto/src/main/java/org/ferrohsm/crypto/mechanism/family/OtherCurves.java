// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.ferrohsm.core.attribute.Der;

/** The remaining curves of SEC 2, ANSI X9.62 and RFC 5639, and SM2's, from Bouncy Castle's tables. SoftHSM2 has them all. */
final class OtherCurves {

    /** The arcs of those standards. The tables also have curves for GOST, which are not for ECDSA. */
    private static final List<String> ARCS =
            List.of("1.3.132.0.", "1.2.840.10045.3.", "1.3.36.3.3.2.8.1.1.", "1.2.156.10197.1.301");

    private OtherCurves() {}

    /** The curve that CKA_EC_PARAMS names by object identifier or by curveName. */
    static Optional<Curve> named(byte[] ecParams) {
        Optional<ASN1ObjectIdentifier> identifier =
                identifier(ecParams).or(() -> text(ecParams).map(ECNamedCurveTable::getOID));
        return identifier
                .filter(id -> ARCS.stream().anyMatch(id.getId()::startsWith))
                .flatMap(OtherCurves::curve);
    }

    /** The name that CKA_EC_PARAMS has, for a message; empty if they are neither an identifier nor a name. */
    static Optional<String> nameIn(byte[] ecParams) {
        return identifier(ecParams)
                .map(id -> Optional.ofNullable(ECNamedCurveTable.getName(id)).orElse(id.getId()))
                .or(() -> text(ecParams).map(name -> '"' + name.replaceAll("[^ -~]", "?") + '"'));
    }

    private static Optional<Curve> curve(ASN1ObjectIdentifier id) {
        X9ECParameters parameters = ECNamedCurveTable.getByOID(id);
        if (parameters == null) {
            return Optional.empty();
        }
        byte[] oid = encoded(id);
        return Optional.of(new Curve(ECNamedCurveTable.getName(id), oid, parameters));
    }

    private static byte[] encoded(ASN1ObjectIdentifier id) {
        try {
            return id.getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<ASN1ObjectIdentifier> identifier(byte[] ecParams) {
        try {
            return content(Der.OBJECT_IDENTIFIER, ecParams).map(ASN1ObjectIdentifier::fromContents);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<String> text(byte[] ecParams) {
        return content(Der.PRINTABLE_STRING, ecParams).map(bytes -> new String(bytes, US_ASCII));
    }

    private static Optional<byte[]> content(int tag, byte[] ecParams) {
        return ecParams.length > 2 && ecParams[0] == tag && ecParams[1] == ecParams.length - 2
                ? Optional.of(Arrays.copyOfRange(ecParams, 2, ecParams.length))
                : Optional.empty();
    }
}
