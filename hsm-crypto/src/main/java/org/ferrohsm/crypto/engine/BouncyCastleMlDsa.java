// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import static org.ferrohsm.crypto.engine.KeyParts.sized;

import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.signers.mldsa.MLDSAEngine;

/** ML-DSA in Java. */
final class BouncyCastleMlDsa implements MlDsaEngine {
    private static MLDSAParameters of(Parameters set) {
        return switch (set) {
            case ML_DSA_44 -> MLDSAParameters.ml_dsa_44;
            case ML_DSA_65 -> MLDSAParameters.ml_dsa_65;
            case ML_DSA_87 -> MLDSAParameters.ml_dsa_87;
        };
    }

    @Override
    public EncodedPair generate(Parameters set, byte[] seed) {
        MLDSAPrivateKeyParameters key =
                new MLDSAPrivateKeyParameters(of(set), sized(seed, SEED_LENGTH).clone());
        EncodedPair pair = new EncodedPair(key.getEncoded(), key.getPublicKey());
        key.destroy();
        return pair;
    }

    /** Bouncy Castle's class for private keys would compute the public key for each signature. */
    @Override
    public byte[] sign(Parameters set, byte[] privateKey, byte[] mu, byte[] random) {
        MLDSAEngine engine = MLDSAEngine.getInstance(of(set), null);
        try (KeyParts key = new KeyParts(privateKey, set.privateLength)) {
            byte[] rho = key.next(MLDSAEngine.SeedBytes);
            byte[] k = key.next(MLDSAEngine.SeedBytes);
            key.next(MLDSAEngine.TrBytes);
            byte[] s1 = key.next(engine.getDilithiumL() * engine.getDilithiumPolyEtaPackedBytes());
            byte[] s2 = key.next(engine.getDilithiumK() * engine.getDilithiumPolyEtaPackedBytes());
            byte[] signature = engine.generateSignature(
                    sized(mu, MU_LENGTH),
                    engine.getShake256Digest(),
                    rho,
                    k,
                    key.rest(),
                    s1,
                    s2,
                    sized(random, RANDOM_LENGTH));
            if (signature == null) {
                throw new IllegalArgumentException("the private key cannot sign");
            }
            return signature;
        }
    }

    @Override
    public boolean verify(Parameters set, byte[] publicKey, byte[] mu, byte[] signature) {
        MLDSASigner verifier = new MLDSASigner();
        verifier.init(false, new MLDSAPublicKeyParameters(of(set), sized(publicKey, set.publicLength)));
        return verifier.verifyMuSignature(sized(mu, MU_LENGTH), sized(signature, set.signatureLength));
    }
}
