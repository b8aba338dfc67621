// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import java.util.function.Supplier;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLKEMPublicKeyParameters;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.MlKemEngine;
import org.ferrohsm.crypto.engine.MlKemEngine.Encapsulated;
import org.ferrohsm.crypto.engine.MlKemEngine.Parameters;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.object.HsmObject;

/** ML-KEM (PKCS#11 3.2 section 6.68, FIPS 203). */
final class MlKemFamily implements MechanismFamily {
    private static final long MIN_KEY = 800;
    private static final long MAX_KEY = 1568;
    private static final byte[] KEMS = {0x60, (byte) 0x86, 0x48, 1, 0x65, 3, 4, 4};

    private static final List<Parameters> SETS = List.of(Parameters.values());

    private final Engines engines;
    private final PqcKeyCodec codec;

    MlKemFamily(Engines engines) {
        this.engines = engines;
        this.codec = new PqcKeyCodec(
                Ckk.CKK_ML_KEM,
                List.of(
                        set(Ckp.CKP_ML_KEM_512, 1, () -> MLKEMParameters.ml_kem_512),
                        set(Ckp.CKP_ML_KEM_768, 2, () -> MLKEMParameters.ml_kem_768),
                        set(Ckp.CKP_ML_KEM_1024, 3, () -> MLKEMParameters.ml_kem_1024)));
    }

    /** Bouncy Castle checks imported keys, so that every node accepts the same ones whatever its engine. */
    private PqcParameterSet set(long number, int oid, Supplier<MLKEMParameters> checker) {
        Parameters set = parameters(number);
        return new PqcParameterSet(
                number,
                KEMS,
                oid,
                set.publicLength,
                set.privateLength,
                MlKemEngine.SEED_LENGTH,
                seed -> engines.mlKem().generate(set, seed),
                expanded -> publicOf(set, checker.get(), expanded),
                value -> new MLKEMPublicKeyParameters(checker.get(), value));
    }

    /** Bouncy Castle checks the hash of the public key. Only a decapsulation shows that the secret vector belongs to that key. */
    private byte[] publicOf(Parameters set, MLKEMParameters checker, byte[] expanded) {
        MLKEMPrivateKeyParameters key = new MLKEMPrivateKeyParameters(checker, expanded);
        byte[] value = key.getPublicKey();
        key.destroy();
        Encapsulated sent = engines.mlKem().encapsulate(set, value, new byte[MlKemEngine.RANDOM_LENGTH]);
        try (SecretBytes received = SecretBytes.adopt(engines.mlKem().decapsulate(set, expanded, sent.ciphertext()))) {
            if (!received.matches(SecretBytes.adopt(sent.secret()))) {
                throw new IllegalArgumentException("the private key does not decapsulate for its public key");
            }
        }
        return value;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                row(Ckm.CKM_ML_KEM_KEY_PAIR_GEN).makesKeyPairs(this::generate).build(),
                row(Ckm.CKM_ML_KEM).encapsulates(kem()).flow(Flow.ONE_WAY).build());
    }

    private EngineKem kem() {
        return new EngineKem(
                key -> parameters(key, Cko.CKO_PUBLIC_KEY).ciphertextLength, this::encapsulate, this::extractor);
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(codec);
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_ML_KEM).keySizes(MIN_KEY, MAX_KEY).gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        return PqcKeyCodec.pairOf(
                codec.required(publicTemplate), SecretBytes.random(MlKemEngine.SEED_LENGTH, engines.random()));
    }

    private Encapsulated encapsulate(HsmObject key) {
        Parameters set = parameters(key, Cko.CKO_PUBLIC_KEY);
        byte[] value = key.attributes().bytes(Cka.CKA_VALUE);
        try (SecretBytes random = SecretBytes.random(MlKemEngine.RANDOM_LENGTH, engines.random())) {
            return EngineCall.orFault(
                    Fault.PUBLIC_KEY_INVALID,
                    "the public key is not valid for this parameter set",
                    () -> random.use(bytes -> engines.mlKem().encapsulate(set, value, bytes)));
        }
    }

    private EngineKem.Extractor extractor(HsmObject key) {
        Parameters set = parameters(key, Cko.CKO_PRIVATE_KEY);
        return new EngineKem.Extractor(
                set.ciphertextLength,
                ciphertext ->
                        key.secret(Cka.CKA_VALUE).use(value -> engines.mlKem().decapsulate(set, value, ciphertext)));
    }

    /** KEY_TYPE_INCONSISTENT unless {@code key} is an ML-KEM key of this class. */
    private Parameters parameters(HsmObject key, long objectClass) {
        Checks.key(key, objectClass, Ckk.CKK_ML_KEM);
        return parameters(codec.of(key).number());
    }

    private static Parameters parameters(long number) {
        return SETS.get((int) (number - Ckp.CKP_ML_KEM_512));
    }
}
