// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

/**
 * The arithmetic of SLH-DSA (FIPS 205 section 9). An engine keeps no secret and draws no random numbers. It throws
 * IllegalArgumentException for an input of the wrong length. What is signed is the prefix followed by the message.
 */
public interface SlhDsaEngine {
    /** A parameter set, with its lengths in bytes. A seed has 3n bytes, a private key 4n, and a public key 2n. */
    enum Parameters {
        SHA2_128S(16, 7856),
        SHAKE_128S(16, 7856),
        SHA2_128F(16, 17088),
        SHAKE_128F(16, 17088),
        SHA2_192S(24, 16224),
        SHAKE_192S(24, 16224),
        SHA2_192F(24, 35664),
        SHAKE_192F(24, 35664),
        SHA2_256S(32, 29792),
        SHAKE_256S(32, 29792),
        SHA2_256F(32, 49856),
        SHAKE_256F(32, 49856);

        public final int n;
        public final int signatureLength;

        /** Such as SLH-DSA-SHA2-128s. */
        final String standardName;

        Parameters(int n, int signatureLength) {
            this.n = n;
            this.signatureLength = signatureLength;
            this.standardName = "SLH-DSA-" + name().substring(0, name().indexOf('_')) + "-" + 8 * n
                    + (name().endsWith("S") ? "s" : "f");
        }
    }

    /** {@code seed} is SK.seed, SK.prf and PK.seed. */
    EncodedPair generate(Parameters set, byte[] seed);

    /** {@code random} has n bytes, and is PK.seed for a deterministic signature. */
    byte[] sign(Parameters set, byte[] privateKey, byte[] prefix, byte[] message, byte[] random);

    boolean verify(Parameters set, byte[] publicKey, byte[] prefix, byte[] message, byte[] signature);
}
