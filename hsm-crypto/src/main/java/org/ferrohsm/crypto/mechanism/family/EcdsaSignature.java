// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import org.ferrohsm.core.attribute.DerSignature;

/** ECDSA signatures in the engines' DER and in PKCS#11's two halves r and s (PKCS#11 3.2 section 6.3.1). */
public final class EcdsaSignature {
    private EcdsaSignature() {}

    /** The DER of two equal halves. */
    public static byte[] toDer(byte[] halves) {
        return DerSignature.toDer(halves);
    }
}
