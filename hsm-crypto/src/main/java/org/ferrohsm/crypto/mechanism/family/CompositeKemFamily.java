// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import org.bouncycastle.crypto.SecretWithEncapsulation;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMExtractor;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMGenerator;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;
import org.bouncycastle.pqc.crypto.xwing.XWingPublicKeyParameters;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.EncodedPair;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.MlKemEngine.Encapsulated;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Composite KEMs as the draft that follows PKCS#11 3.2 has them, of which X-Wing is here: ML-KEM-768 with X25519
 * (draft-connolly-cfrg-xwing-kem). A private key is its seed.
 */
final class CompositeKemFamily implements MechanismFamily {
    private static final int SEED_LENGTH = 32;
    private static final int PUBLIC_LENGTH = 1216;
    private static final int CIPHERTEXT_LENGTH = 1120;

    /** 1.3.6.1.4.1.62253.25722, but for the last byte. */
    private static final byte[] X_WING = {0x2b, 6, 1, 4, 1, (byte) 0x83, (byte) 0xe6, 0x2d, (byte) 0x81, (byte) 0xc8};

    private static final PqcKeyCodec CODEC = new PqcKeyCodec(
            Ckk.CKK_FERROHSM_COMP_KEM,
            List.of(new PqcParameterSet(
                    Ckp.CKP_FERROHSM_COMP_KEM_X_WING,
                    X_WING,
                    0x7a,
                    PUBLIC_LENGTH,
                    SEED_LENGTH,
                    0,
                    seed -> new EncodedPair(seed.clone(), publicOf(seed)),
                    CompositeKemFamily::publicOf,
                    XWingPublicKeyParameters::new)));

    private final Engines engines;

    CompositeKemFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                row(Ckm.CKM_FERROHSM_COMP_KEM_KEY_PAIR_GEN)
                        .makesKeyPairs(this::generate)
                        .build(),
                row(Ckm.CKM_FERROHSM_COMP_KEM)
                        .encapsulates(xWing())
                        .flow(Flow.ONE_WAY)
                        .build());
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(CODEC);
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_FERROHSM_COMP_KEM)
                .keySizes(PUBLIC_LENGTH, PUBLIC_LENGTH)
                .gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        return PqcKeyCodec.pairOf(CODEC.required(publicTemplate), SecretBytes.random(SEED_LENGTH, engines.random()));
    }

    private static byte[] publicOf(byte[] seed) {
        return new XWingPrivateKeyParameters(seed).getPublicKeyParameters().getEncoded();
    }

    private EngineKem xWing() {
        return new EngineKem(
                key -> {
                    publicKey(key);
                    return CIPHERTEXT_LENGTH;
                },
                key -> {
                    SecretWithEncapsulation made =
                            new XWingKEMGenerator(engines.random()).generateEncapsulated(publicKey(key));
                    return new Encapsulated(made.getSecret(), made.getEncapsulation());
                },
                key -> new EngineKem.Extractor(
                        CIPHERTEXT_LENGTH, new XWingKEMExtractor(privateKey(key))::extractSecret));
    }

    private static XWingPublicKeyParameters publicKey(HsmObject key) {
        Checks.key(key, Cko.CKO_PUBLIC_KEY, Ckk.CKK_FERROHSM_COMP_KEM);
        return key.prepared(
                XWingPublicKeyParameters.class,
                k -> EngineCall.orFault(
                        Fault.PUBLIC_KEY_INVALID,
                        "invalid X-Wing public key",
                        () -> new XWingPublicKeyParameters(k.attributes().bytes(Cka.CKA_VALUE))));
    }

    private static XWingPrivateKeyParameters privateKey(HsmObject key) {
        Checks.key(key, Cko.CKO_PRIVATE_KEY, Ckk.CKK_FERROHSM_COMP_KEM);
        return key.prepared(
                XWingPrivateKeyParameters.class, k -> k.secret(Cka.CKA_VALUE).use(XWingPrivateKeyParameters::new));
    }
}
