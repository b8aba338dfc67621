// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Set;
import java.util.function.Supplier;
import org.ferrohsm.jca.key.FiniteFields;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.Platform;

/**
 * The groups of DSA and Diffie-Hellman: the platform's own for a size, or any that is given and that the token finds good.
 *
 * @param sizes of the prime in bits, for which the platform has a group
 */
public record FiniteFieldPairSizes(KeyKind kind, long mechanism, Set<Integer> sizes) implements PairSizes {
    private static final int DEFAULT_BITS = 2048;

    @Override
    public PairSize byDefault() {
        return ofPlatform(DEFAULT_BITS);
    }

    @Override
    public PairSize ofBits(int bits) throws InvalidAlgorithmParameterException {
        if (!sizes.contains(bits)) {
            throw new InvalidAlgorithmParameterException("unsupported group size " + bits + "; use one of " + sizes);
        }
        return ofPlatform(bits);
    }

    @Override
    public PairSize of(AlgorithmParameterSpec spec) throws InvalidAlgorithmParameterException {
        if (FiniteFields.group(spec).isEmpty()) {
            throw new InvalidAlgorithmParameterException("these are not group parameters for " + kind.algorithm());
        }
        return in(() -> spec);
    }

    /** A software key is the platform's only way to say which group it has for a size. */
    private PairSize ofPlatform(int bits) {
        return in(
                () -> FiniteFields.groupOf(Platform.pair(kind.algorithm(), bits).getPublic()));
    }

    private PairSize in(Supplier<Object> group) {
        return new PairSize(
                kind, mechanism, () -> FiniteFields.group(group.get()).orElseThrow());
    }
}
