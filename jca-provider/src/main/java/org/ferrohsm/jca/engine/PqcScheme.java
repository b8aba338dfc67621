// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.Key;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Optional;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckh;
import org.ferrohsm.core.mechanism.parameter.SignContextParameters;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.ParameterSet;
import org.ferrohsm.jca.spec.SignatureContextSpec;
import org.jspecify.annotations.Nullable;

/**
 * ML-DSA and SLH-DSA in their pure forms (FIPS 204 section 5.2, FIPS 205 section 10.2).
 *
 * @param kind ML_DSA or SLH_DSA
 * @param mechanism CKM_ML_DSA or CKM_SLH_DSA
 * @param fixed the set that the algorithm's name says, or null if the key says it
 */
public record PqcScheme(
        KeyKind kind, long mechanism, @Nullable ParameterSet fixed) implements SignatureScheme {
    @Override
    public boolean takes(Key key) {
        Optional<ParameterSet> set = ParameterSet.of(key);
        return set.isPresent() && (fixed == null || set.get() == fixed);
    }

    @Override
    public @Nullable AlgorithmParameterSpec check(@Nullable AlgorithmParameterSpec given)
            throws InvalidAlgorithmParameterException {
        if (given != null && !(given instanceof SignatureContextSpec)) {
            throw new InvalidAlgorithmParameterException(kind.algorithm() + " takes a SignatureContextSpec");
        }
        return given;
    }

    @Override
    public MechanismCall call(@Nullable AlgorithmParameterSpec parameters) {
        if (!(parameters instanceof SignatureContextSpec spec)) {
            return MechanismCall.of(mechanism);
        }
        long hedge = spec.isDeterministic() ? Ckh.CKH_DETERMINISTIC_REQUIRED : Ckh.CKH_HEDGE_PREFERRED;
        return new MechanismCall(mechanism, new SignContextParameters(hedge, spec.context()));
    }
}
