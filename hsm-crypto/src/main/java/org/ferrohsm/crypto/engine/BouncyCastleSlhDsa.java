// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import static org.ferrohsm.crypto.engine.KeyParts.sized;

import org.bouncycastle.crypto.params.SLHDSAParameters;
import org.bouncycastle.crypto.params.SLHDSAPrivateKeyParameters;
import org.bouncycastle.crypto.signers.slhdsa.SLHDSAEngine;

/** SLH-DSA in Java. */
final class BouncyCastleSlhDsa implements SlhDsaEngine {
    private static SLHDSAParameters of(Parameters set) {
        return switch (set) {
            case SHA2_128S -> SLHDSAParameters.sha2_128s;
            case SHAKE_128S -> SLHDSAParameters.shake_128s;
            case SHA2_128F -> SLHDSAParameters.sha2_128f;
            case SHAKE_128F -> SLHDSAParameters.shake_128f;
            case SHA2_192S -> SLHDSAParameters.sha2_192s;
            case SHAKE_192S -> SLHDSAParameters.shake_192s;
            case SHA2_192F -> SLHDSAParameters.sha2_192f;
            case SHAKE_192F -> SLHDSAParameters.shake_192f;
            case SHA2_256S -> SLHDSAParameters.sha2_256s;
            case SHAKE_256S -> SLHDSAParameters.shake_256s;
            case SHA2_256F -> SLHDSAParameters.sha2_256f;
            case SHAKE_256F -> SLHDSAParameters.shake_256f;
        };
    }

    @Override
    public EncodedPair generate(Parameters set, byte[] seed) {
        try (KeyParts seeds = new KeyParts(seed, 3 * set.n)) {
            SLHDSAPrivateKeyParameters key = (SLHDSAPrivateKeyParameters)
                    SLHDSAEngine.implGenerateKeyPair(of(set), seeds.next(set.n), seeds.next(set.n), seeds.rest())
                            .getPrivate();
            EncodedPair pair = new EncodedPair(key.getEncoded(), key.getEncodedPublicKey());
            key.destroy();
            return pair;
        }
    }

    @Override
    public byte[] sign(Parameters set, byte[] privateKey, byte[] prefix, byte[] message, byte[] random) {
        int n = set.n;
        try (KeyParts key = new KeyParts(privateKey, 4 * n)) {
            return SLHDSAEngine.internalGenerateSignature(
                    of(set), key.next(n), key.next(n), key.next(n), key.rest(), prefix, message, sized(random, n));
        }
    }

    @Override
    public boolean verify(Parameters set, byte[] publicKey, byte[] prefix, byte[] message, byte[] signature) {
        try (KeyParts key = new KeyParts(publicKey, 2 * set.n)) {
            return SLHDSAEngine.internalVerifySignature(
                    of(set), key.next(set.n), key.rest(), prefix, message, sized(signature, set.signatureLength));
        }
    }
}
