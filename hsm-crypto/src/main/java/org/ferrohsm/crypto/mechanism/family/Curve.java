// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/** A curve whose keys are CKK_EC, and the forms of its points and keys (SEC 1, RFC 5480). */
final class Curve {
    /** Bits beyond the order's that make the bias of a reduced random number too small to matter. */
    private static final int EXTRA_BITS = 64;

    private static final byte[] EC_PUBLIC_KEY = HexFormat.of().parseHex("06072a8648ce3d0201");

    private final String jcaName;
    private final int bits;
    private final byte[] oid;
    private final List<String> names;
    private final BigInteger order;
    private final boolean primeOrder;
    /** Null for a curve from Bouncy Castle's tables, whose points it checks. */
    private final @Nullable Equation equation;

    /** y^2 = x^3 + ax + b modulo a prime. The usual curves have it here, so that no process loads those tables for them. */
    private record Equation(BigInteger prime, BigInteger a, BigInteger b) {
        boolean holds(BigInteger x, BigInteger y) {
            BigInteger right = x.multiply(x).add(a).multiply(x).add(b);
            return x.compareTo(prime) < 0
                    && y.compareTo(prime) < 0
                    && y.multiply(y).subtract(right).mod(prime).signum() == 0;
        }
    }

    /** The first of {@code names} is the JCA's; numbers are hexadecimal, {@code oid} is the whole DER element. */
    Curve(int bits, String oid, List<String> names, String prime, String a, String b, String order) {
        this.jcaName = names.get(0);
        this.bits = bits;
        this.oid = HexFormat.of().parseHex(oid);
        this.names = names;
        this.order = new BigInteger(order, 16);
        this.primeOrder = true;
        this.equation = new Equation(new BigInteger(prime, 16), new BigInteger(a, 16), new BigInteger(b, 16));
    }

    /** A curve from Bouncy Castle's tables. */
    Curve(String name, byte[] oid, X9ECParameters parameters) {
        this.jcaName = name;
        this.bits = parameters.getCurve().getFieldSize();
        this.oid = oid;
        this.names = List.of(name);
        this.order = parameters.getN();
        this.primeOrder = parameters.getH().equals(BigInteger.ONE);
        this.equation = null;
    }

    /** Whether a faster engine than Bouncy Castle may have it. */
    boolean isUsual() {
        return equation != null;
    }

    /** Whether its cofactor is one. That of every binary curve is larger. */
    boolean hasPrimeOrder() {
        return primeOrder;
    }

    /** Whether CKA_EC_PARAMS is its object identifier or one of its names. */
    boolean isNamedBy(byte[] ecParams) {
        if (Arrays.equals(oid, ecParams)) {
            return true;
        }
        for (String name : names) {
            if (Arrays.equals(Der.element(Der.PRINTABLE_STRING, name.getBytes(StandardCharsets.US_ASCII)), ecParams)) {
                return true;
            }
        }
        return false;
    }

    String jcaName() {
        return jcaName;
    }

    /** Size of the field in bits. */
    int bits() {
        return bits;
    }

    /** Bytes of a coordinate. */
    int width() {
        return (bits + 7) / 8;
    }

    /** Bytes of a private scalar and of half a signature. On some curves the order is longer or shorter than a coordinate. */
    int scalarWidth() {
        return (order.bitLength() + 7) / 8;
    }

    BigInteger order() {
        return order;
    }

    /** A private value (FIPS 186-5 appendix A.2.1). */
    BigInteger randomScalar(SecureRandom random) {
        BigInteger wide = new BigInteger(order.bitLength() + EXTRA_BITS, random);
        return wide.mod(order.subtract(BigInteger.ONE)).add(BigInteger.ONE);
    }

    /** CKA_EC_PARAMS as an object identifier. */
    byte[] oid() {
        return oid.clone();
    }

    /** Bouncy Castle's form of the curve. */
    ECDomainParameters domain() {
        X9ECParameters fast = CustomNamedCurves.getByName(jcaName);
        return new ECDomainParameters(fast != null ? fast : ECNamedCurveTable.getByName(jcaName));
    }

    /**
     * The uncompressed point, checked to be on the curve; {@code point} may be compressed and may stand in an OCTET
     * STRING.
     *
     * @throws org.ferrohsm.core.fault.HsmException PUBLIC_KEY_INVALID for infinity and for a point beside the curve,
     *     {@code malformed} for what is no point at all
     */
    byte[] point(byte[] point, Fault malformed) {
        byte[] raw = isBare(point) ? point : Der.content(Der.OCTET_STRING, point, malformed);
        if (raw.length == 1 && raw[0] == 0) {
            throw Fault.PUBLIC_KEY_INVALID.because("the point at infinity is not a valid public key");
        }
        int width = width();
        if (raw.length == 1 + width && (raw[0] == 2 || raw[0] == 3)) {
            return EngineCall.orFault(
                    Fault.PUBLIC_KEY_INVALID,
                    "no point on " + jcaName + " has that coordinate",
                    () -> domain().getCurve().decodePoint(raw).getEncoded(false));
        }
        if (raw.length != 1 + 2 * width || raw[0] != 4) {
            throw malformed.because("invalid point encoding for " + jcaName);
        }
        if (!contains(raw)) {
            throw Fault.PUBLIC_KEY_INVALID.because("the point is not on " + jcaName);
        }
        return raw;
    }

    /** By its length: that of an OCTET STRING around a point is none of these. */
    private boolean isBare(byte[] point) {
        return point.length == 1 || point.length == 1 + width() || point.length == 1 + 2 * width();
    }

    /** Bouncy Castle also checks that the point is in the base point's subgroup. */
    private boolean contains(byte[] uncompressed) {
        if (equation == null) {
            try {
                return domain().getCurve().decodePoint(uncompressed).isValid();
            } catch (IllegalArgumentException beside) {
                return false;
            }
        }
        int width = width();
        return equation.holds(
                new BigInteger(1, uncompressed, 1, width), new BigInteger(1, uncompressed, 1 + width, width));
    }

    /** The AlgorithmIdentifier of keys on this curve (RFC 5480). */
    byte[] algorithm() {
        return Der.element(Der.SEQUENCE, EC_PUBLIC_KEY, oid);
    }

    /** SubjectPublicKeyInfo of a raw point (RFC 5480). */
    byte[] subjectPublicKeyInfo(byte[] point) {
        return Der.element(Der.SEQUENCE, algorithm(), Der.bitString(point));
    }

    /** PrivateKeyInfo of a scalar of full width (RFC 5915), without the public key. */
    SecretBytes privateKeyInfo(SecretBytes scalar) {
        return scalar.use(bytes -> {
            byte[] octets = Der.element(Der.OCTET_STRING, bytes);
            byte[] key = Der.element(Der.SEQUENCE, new byte[] {Der.INTEGER, 1, 1}, octets);
            Arrays.fill(octets, (byte) 0);
            return Pkcs8.write(algorithm(), key);
        });
    }
}
