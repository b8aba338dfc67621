// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import static org.ferrohsm.crypto.engine.KeyParts.sized;

import org.bouncycastle.crypto.kems.mlkem.MLKEMEngine;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLKEMPublicKeyParameters;

/** ML-KEM in Java. */
final class BouncyCastleMlKem implements MlKemEngine {
    private static MLKEMParameters of(Parameters set) {
        return switch (set) {
            case ML_KEM_512 -> MLKEMParameters.ml_kem_512;
            case ML_KEM_768 -> MLKEMParameters.ml_kem_768;
            case ML_KEM_1024 -> MLKEMParameters.ml_kem_1024;
        };
    }

    @Override
    public EncodedPair generate(Parameters set, byte[] seed) {
        MLKEMPrivateKeyParameters key = new MLKEMPrivateKeyParameters(of(set), sized(seed, SEED_LENGTH));
        EncodedPair pair = new EncodedPair(key.getEncoded(), key.getPublicKey());
        key.destroy();
        return pair;
    }

    @Override
    public Encapsulated encapsulate(Parameters set, byte[] publicKey, byte[] random) {
        MLKEMPublicKeyParameters key = new MLKEMPublicKeyParameters(of(set), sized(publicKey, set.publicLength));
        byte[][] made = MLKEMEngine.getInstance(of(set)).kemEncrypt(key, sized(random, RANDOM_LENGTH));
        return new Encapsulated(made[0], made[1]);
    }

    @Override
    public byte[] decapsulate(Parameters set, byte[] privateKey, byte[] ciphertext) {
        MLKEMPrivateKeyParameters key = new MLKEMPrivateKeyParameters(of(set), sized(privateKey, set.privateLength));
        try {
            return MLKEMEngine.getInstance(of(set)).kemDecrypt(key, sized(ciphertext, set.ciphertextLength));
        } finally {
            key.destroy();
        }
    }
}
