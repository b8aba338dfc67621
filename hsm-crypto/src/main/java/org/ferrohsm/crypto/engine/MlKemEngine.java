// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

/**
 * The arithmetic of ML-KEM (FIPS 203 section 6). An engine keeps no secret and draws no random numbers. It throws
 * IllegalArgumentException for an input of the wrong length, and for a key that fails the checks of sections 7.2 and 7.3.
 */
public interface MlKemEngine {
    int SEED_LENGTH = 64;
    int RANDOM_LENGTH = 32;
    int SECRET_LENGTH = 32;

    /** A parameter set, with its lengths in bytes. */
    enum Parameters {
        ML_KEM_512(512, 800, 1632, 768),
        ML_KEM_768(768, 1184, 2400, 1088),
        ML_KEM_1024(1024, 1568, 3168, 1568);

        final int number;
        public final int publicLength;
        public final int privateLength;
        public final int ciphertextLength;

        Parameters(int number, int publicLength, int privateLength, int ciphertextLength) {
            this.number = number;
            this.publicLength = publicLength;
            this.privateLength = privateLength;
            this.ciphertextLength = ciphertextLength;
        }
    }

    /** A shared secret, which the receiver wipes, and its ciphertext. */
    record Encapsulated(byte[] secret, byte[] ciphertext) {}

    EncodedPair generate(Parameters set, byte[] seed);

    Encapsulated encapsulate(Parameters set, byte[] publicKey, byte[] random);

    /** The shared secret. A changed ciphertext gives an unrelated one, not an error. */
    byte[] decapsulate(Parameters set, byte[] privateKey, byte[] ciphertext);
}
