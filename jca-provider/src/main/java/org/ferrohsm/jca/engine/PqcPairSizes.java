// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.spec.AlgorithmParameterSpec;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.jca.key.ParameterSet;

/**
 * The parameter sets of ML-DSA, SLH-DSA or ML-KEM.
 *
 * @param mechanism CKM_* that generates the pairs
 * @param byDefaultSet the set unless another is asked for
 * @param fixed whether the algorithm's name leaves no choice
 */
public record PqcPairSizes(long mechanism, ParameterSet byDefaultSet, boolean fixed) implements PairSizes {
    @Override
    public PairSize byDefault() {
        return size(byDefaultSet);
    }

    @Override
    public PairSize ofBits(int bits) throws InvalidAlgorithmParameterException {
        throw new InvalidAlgorithmParameterException(
                "the parameter set determines the key size; pass a NamedParameterSpec");
    }

    @Override
    public PairSize of(AlgorithmParameterSpec spec) throws InvalidAlgorithmParameterException {
        return size(ParameterSet.of(spec)
                .filter(set -> fixed ? set == byDefaultSet : set.kind() == byDefaultSet.kind())
                .orElseThrow(() -> new InvalidAlgorithmParameterException("unknown parameter set for this algorithm")));
    }

    private PairSize size(ParameterSet set) {
        return new PairSize(set.kind(), mechanism, () -> Template.builder().put(Cka.CKA_PARAMETER_SET, set.number()));
    }
}
