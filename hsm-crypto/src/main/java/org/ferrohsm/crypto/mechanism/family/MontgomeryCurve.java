// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.math.ec.rfc7748.X448;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.object.HsmObject;

/** The curves of CKK_EC_MONTGOMERY, their arithmetic and names (RFC 7748). */
final class MontgomeryCurve extends OctetCurve {
    static final MontgomeryCurve X25519_CURVE = x25519(false);
    static final MontgomeryCurve X448_CURVE = x448(false);
    static final List<MontgomeryCurve> ALL = List.of(X25519_CURVE, X448_CURVE);

    /** The same curves for keys of CKK_EC_EDWARDS. SoftHSM2 has no other type for them, and puts their points in an OCTET STRING. */
    static final List<MontgomeryCurve> AS_EDWARDS = List.of(x25519(true), x448(true));

    /** X25519 or X448; false if the result is zero. */
    private interface Function {
        boolean apply(byte[] scalar, int scalarAt, byte[] point, int pointAt, byte[] result, int resultAt);
    }

    private final int base;
    private final Function function;
    private final boolean asEdwards;

    private MontgomeryCurve(
            String curveName, String oid, int bits, int width, int base, Function function, boolean asEdwards) {
        super(curveName, oid, bits, width);
        this.base = base;
        this.function = function;
        this.asEdwards = asEdwards;
    }

    private static MontgomeryCurve x25519(boolean asEdwards) {
        return new MontgomeryCurve("curve25519", "06032b656e", 255, 32, 9, X25519::calculateAgreement, asEdwards);
    }

    private static MontgomeryCurve x448(boolean asEdwards) {
        return new MontgomeryCurve("curve448", "06032b656f", 448, 56, 5, X448::calculateAgreement, asEdwards);
    }

    /** The curve of a key of this CKK_*, if it is X25519 or X448. */
    static Optional<MontgomeryCurve> of(long keyType, byte[] ecParams) {
        if (keyType == Ckk.CKK_EC_MONTGOMERY) {
            return Optional.of(of(ecParams));
        }
        return keyType == Ckk.CKK_EC_EDWARDS ? find(AS_EDWARDS, ecParams) : Optional.empty();
    }

    static Optional<MontgomeryCurve> of(HsmObject key) {
        return of(key.keyType(), key.attributes().bytes(Cka.CKA_EC_PARAMS));
    }

    NewKeyPair generate(byte[] ecParams, SecureRandom random) {
        SecretBytes scalar = SecretBytes.random(width(), random);
        byte[] point = publicKey(scalar);
        return new NewKeyPair(
                OctetKeyCodec.publicKey(this, ecParams, point),
                OctetKeyCodec.privateKey(this, ecParams, point, scalar));
    }

    /** CURVE_NOT_SUPPORTED or DOMAIN_PARAMS_INVALID unless CKA_EC_PARAMS names one of them. */
    static MontgomeryCurve of(byte[] ecParams) {
        return named(ALL, ecParams);
    }

    @Override
    byte[] publicKey(SecretBytes scalar) {
        byte[] basePoint = new byte[width()];
        basePoint[0] = (byte) base;
        byte[] point = new byte[width()];
        scalar.use(bytes -> function.apply(bytes, 0, basePoint, 0, point, 0));
        return point;
    }

    /** The agreed secret, or PUBLIC_KEY_INVALID for a point of low order (RFC 7748 section 6). */
    SecretBytes agree(SecretBytes scalar, byte[] point) {
        byte[] secret = new byte[width()];
        if (!scalar.use(bytes -> function.apply(bytes, 0, point, 0, secret, 0))) {
            throw Fault.PUBLIC_KEY_INVALID.because("the point has low order");
        }
        return SecretBytes.adopt(secret);
    }

    /** PUBLIC_KEY_INVALID for a point with which every key agrees on zero, as this one of zeros would. */
    @Override
    byte[] checked(byte[] point) {
        try (SecretBytes any = SecretBytes.adopt(new byte[width()])) {
            agree(any, point).close();
        }
        return point;
    }

    @Override
    byte[] ecPoint(byte[] point) {
        return asEdwards ? Der.element(Der.OCTET_STRING, point) : point;
    }
}
