// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.spec;

import java.security.spec.AlgorithmParameterSpec;

/**
 * What a signature of ML-DSA or SLH-DSA depends on beside its message. Immutable. Without it the context is empty, and
 * signing is hedged with random numbers (FIPS 204 section 3.4, FIPS 205 section 9.2).
 */
public final class SignatureContextSpec implements AlgorithmParameterSpec {
    private static final int LONGEST = 255;

    private final byte[] context;
    private final boolean deterministic;

    private SignatureContextSpec(byte[] context, boolean deterministic) {
        this.context = context;
        this.deterministic = deterministic;
    }

    /**
     * Hedged signatures under a context, which their verification must name as well.
     *
     * @throws IllegalArgumentException if it is longer than 255 bytes
     */
    public static SignatureContextSpec of(byte[] context) {
        if (context.length > LONGEST) {
            throw new IllegalArgumentException("the context must not exceed 255 bytes");
        }
        return new SignatureContextSpec(context.clone(), false);
    }

    /** The same context, but a message has one signature only. */
    public SignatureContextSpec deterministic() {
        return new SignatureContextSpec(context, true);
    }

    /** The context; empty for none. */
    public byte[] context() {
        return context.clone();
    }

    public boolean isDeterministic() {
        return deterministic;
    }
}
