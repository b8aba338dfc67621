// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.MuParameters;
import org.ferrohsm.core.mechanism.parameter.SignContextParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.MlDsaEngine;
import org.ferrohsm.crypto.mechanism.Digester;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.object.HsmObject;

/** ML-DSA, pure, over digests (PKCS#11 3.2 section 6.67, FIPS 204), and by external mu (the draft after 3.2). */
final class MlDsaFamily implements MechanismFamily {
    private static final long MIN_KEY = 1312;
    private static final long MAX_KEY = 2592;

    private final Engines engines;
    private final MlDsaKeys keys;

    MlDsaFamily(Engines engines) {
        this.engines = engines;
        this.keys = new MlDsaKeys(engines);
    }

    @Override
    public List<Mechanism> mechanisms() {
        List<Mechanism> rows = new ArrayList<>();
        rows.add(row(Ckm.CKM_ML_DSA_KEY_PAIR_GEN).makesKeyPairs(this::generate).build());
        rows.addAll(new ContextSignatures(engines, MlDsaFamily::row, this::signer, this::verifier)
                .rows(Ckm.CKM_ML_DSA, Ckm.CKM_HASH_ML_DSA, PreHash::mlDsaRow));
        rows.add(row(Ckm.CKM_ML_DSA_EXTERNAL_MU_GEN)
                .parameters(MuParameters.class)
                .digests(MuDigesters::forCaller)
                .build());
        rows.add(row(Ckm.CKM_ML_DSA_EXTERNAL_MU)
                .optionalParameters(SignContextParameters.class)
                .signs(this::muSigner)
                .verifies(this::muVerifier)
                .build());
        return rows;
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(keys.codec());
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_ML_DSA).keySizes(MIN_KEY, MAX_KEY).gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        PqcParameterSet set = keys.codec().required(publicTemplate);
        return PqcKeyCodec.pairOf(set, SecretBytes.random(MlDsaEngine.SEED_LENGTH, engines.random()));
    }

    private Signer signer(HsmObject key, SignContext context) {
        MlDsaKeys.Private prepared = keys.privateKey(key);
        return new Signing(MuDigesters.ofMessage(prepared.publicKeyHash(), context), prepared, context.deterministic());
    }

    private Verifier verifier(HsmObject key, SignContext context) {
        MlDsaKeys.Public prepared = keys.publicKey(key);
        return new Verifying(engines.mlDsa(), MuDigesters.ofMessage(prepared.publicKeyHash(), context), prepared);
    }

    private Signer muSigner(HsmObject key, MechanismParameters parameters) {
        SignContext context = SignContext.of(parameters, null);
        return new Signing(MuDigesters.external(context), keys.privateKey(key), context.deterministic());
    }

    private Verifier muVerifier(HsmObject key, MechanismParameters parameters) {
        return new Verifying(
                engines.mlDsa(), MuDigesters.external(SignContext.of(parameters, null)), keys.publicKey(key));
    }

    private final class Signing implements Signer {
        private final Digester message;
        private final MlDsaKeys.Private key;
        private final boolean deterministic;

        Signing(Digester message, MlDsaKeys.Private key, boolean deterministic) {
            this.message = message;
            this.key = key;
            this.deterministic = deterministic;
        }

        @Override
        public void update(byte[] data, int offset, int length) {
            message.update(data, offset, length);
        }

        @Override
        public byte[] sign() {
            byte[] mu = message.digest();
            int length = MlDsaEngine.RANDOM_LENGTH;
            byte[] random = deterministic ? new byte[length] : engines.randomBytes(length);
            try {
                return key.value().use(value -> engines.mlDsa().sign(key.set(), value, mu, random));
            } catch (IllegalArgumentException e) {
                throw Fault.FUNCTION_FAILED.because("signing failed", e);
            } finally {
                Arrays.fill(random, (byte) 0);
            }
        }

        @Override
        public int signatureLength() {
            return key.set().signatureLength;
        }
    }

    private record Verifying(MlDsaEngine engine, Digester message, MlDsaKeys.Public key) implements Verifier {
        @Override
        public void update(byte[] data, int offset, int length) {
            message.update(data, offset, length);
        }

        @Override
        public void verify(byte[] signature) {
            byte[] mu = message.digest();
            if (signature.length != key.set().signatureLength) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            if (!engine.verify(key.set(), key.value(), mu, signature)) {
                throw Fault.SIGNATURE_INVALID.because("the signature does not match");
            }
        }
    }
}
