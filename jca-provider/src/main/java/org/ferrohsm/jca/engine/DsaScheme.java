// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.PublicKey;
import java.security.interfaces.DSAKey;
import java.security.interfaces.ECKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.jca.key.KeyKind;
import org.jspecify.annotations.Nullable;

/**
 * DSA and ECDSA, whose signatures are two numbers below the order of a group.
 *
 * @param der whether signatures are an ASN.1 sequence rather than the two halves of IEEE P1363, which the token makes
 */
public record DsaScheme(KeyKind kind, long mechanism, boolean der) implements SignatureScheme {
    /** The curve, which the key says as well, is all that a caller may name. */
    @Override
    public @Nullable AlgorithmParameterSpec check(@Nullable AlgorithmParameterSpec given)
            throws InvalidAlgorithmParameterException {
        if (given != null && !(kind == KeyKind.EC && given instanceof ECParameterSpec)) {
            throw new InvalidAlgorithmParameterException("the only parameters allowed are those of the key");
        }
        return null;
    }

    @Override
    public MechanismCall call(@Nullable AlgorithmParameterSpec parameters) {
        return MechanismCall.of(mechanism);
    }

    @Override
    public byte[] outward(byte[] signature) {
        return der ? DerSignature.toDer(signature) : signature;
    }

    /** For ECDSA the token also takes halves with leading zeros left out; IEEE P1363 and the platform do not. */
    @Override
    public byte @Nullable [] inward(byte[] signature, @Nullable PublicKey key) {
        int width = orderBytes(key);
        if (der) {
            return DerSignature.toHalves(signature, width).orElse(null);
        }
        return width != 0 && signature.length != 2 * width ? null : signature;
    }

    /** 0 where the key does not say it. */
    private static int orderBytes(@Nullable PublicKey key) {
        if (key instanceof ECKey onCurve) {
            return (onCurve.getParams().getOrder().bitLength() + 7) / 8;
        }
        return key instanceof DSAKey inField ? (inField.getParams().getQ().bitLength() + 7) / 8 : 0;
    }
}
