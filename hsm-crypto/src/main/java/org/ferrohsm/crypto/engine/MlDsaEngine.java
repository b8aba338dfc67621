// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

/**
 * The arithmetic of ML-DSA (FIPS 204 section 6). An engine keeps no secret and draws no random numbers. It throws
 * IllegalArgumentException for an input of the wrong length, and for a private key that cannot sign.
 */
public interface MlDsaEngine {
    int SEED_LENGTH = 32;
    int MU_LENGTH = 64;
    int RANDOM_LENGTH = 32;

    /** A parameter set, with its lengths in bytes. */
    enum Parameters {
        ML_DSA_44(44, 1312, 2560, 2420),
        ML_DSA_65(65, 1952, 4032, 3309),
        ML_DSA_87(87, 2592, 4896, 4627);

        final int number;
        public final int publicLength;
        public final int privateLength;
        public final int signatureLength;

        Parameters(int number, int publicLength, int privateLength, int signatureLength) {
            this.number = number;
            this.publicLength = publicLength;
            this.privateLength = privateLength;
            this.signatureLength = signatureLength;
        }
    }

    EncodedPair generate(Parameters set, byte[] seed);

    /** Signs the message representative. {@code random} is all zeros for a deterministic signature. */
    byte[] sign(Parameters set, byte[] privateKey, byte[] mu, byte[] random);

    boolean verify(Parameters set, byte[] publicKey, byte[] mu, byte[] signature);
}
