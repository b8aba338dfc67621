// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.EdDSAParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.core.attribute.Der;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.EddsaParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.object.HsmObject;

/** Ed25519 and Ed448, pure, with context and prehashed (PKCS#11 3.2 section 6.3, RFC 8032). */
final class EdwardsFamily implements MechanismFamily {
    private static final int MAX_CONTEXT = 255;
    private static final long FLAGS = Ckf.CKF_EC_F_P | Ckf.CKF_EC_OID | Ckf.CKF_EC_CURVENAME;

    private final Engines engines;

    EdwardsFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                row(Ckm.CKM_EC_EDWARDS_KEY_PAIR_GEN)
                        .makesKeyPairs(this::generate)
                        .build(),
                row(Ckm.CKM_EDDSA)
                        .optionalParameters(EddsaParameters.class)
                        .signs(this::signer)
                        .verifies(this::verifier)
                        .build());
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(new EdwardsKeyCodec());
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_EC_EDWARDS)
                .keySizes(EdwardsCurve.ED25519.bits(), EdwardsCurve.ED448.bits())
                .flags(FLAGS)
                .gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        byte[] ecParams = Checks.bytes(publicTemplate, Cka.CKA_EC_PARAMS);
        return MontgomeryCurve.of(Ckk.CKK_EC_EDWARDS, ecParams)
                .map(curve -> curve.generate(ecParams, engines.random()))
                .orElseGet(() -> generate(EdwardsCurve.of(ecParams), ecParams));
    }

    private NewKeyPair generate(EdwardsCurve curve, byte[] ecParams) {
        KeyPair pair = EngineCall.orFault(
                Fault.FUNCTION_FAILED,
                "key pair generation failed",
                () -> engines.keyPairGenerator(curve.jcaName()).generateKeyPair());
        byte[] info = pair.getPublic().getEncoded();
        byte[] point = Arrays.copyOfRange(info, info.length - curve.width(), info.length);
        try (SecretBytes encoded = SecretBytes.adopt(pair.getPrivate().getEncoded())) {
            SecretBytes seed = Pkcs8.read(
                    encoded,
                    (algorithm, key) -> SecretBytes.adopt(Der.content(Der.OCTET_STRING, key, Fault.FUNCTION_FAILED)));
            return new NewKeyPair(
                    OctetKeyCodec.publicKey(curve, ecParams, point),
                    OctetKeyCodec.privateKey(curve, ecParams, point, seed));
        }
    }

    private Signer signer(HsmObject key, MechanismParameters parameters) {
        EdwardsKeys.Private prepared = EdwardsKeys.privateKey(key, engines);
        Supplier<Signature> general = () -> EngineCall.orFault(Fault.FUNCTION_FAILED, "signing failed", () -> {
            Signature engine = variant(parameters);
            engine.initSign(prepared.key());
            return engine;
        });
        EnginePool<Signature> spare = isPure(parameters) ? prepared.signatures() : new EnginePool<>(general);
        Signature signature = spare.take();
        return new Running(
                prepared.curve(), signature, spare, new EdwardsMessage(signature, general, isPrehash(parameters)));
    }

    private Verifier verifier(HsmObject key, MechanismParameters parameters) {
        EdwardsKeys.Public prepared = EdwardsKeys.publicKey(key, engines);
        Signature signature =
                isPure(parameters) ? engines.signature(prepared.curve().jcaName()) : variant(parameters);
        return new Checking(
                prepared.curve(),
                new EdwardsMessage(
                        verifying(signature, prepared),
                        () -> verifying(variant(parameters), prepared),
                        isPrehash(parameters)));
    }

    private static Signature verifying(Signature engine, EdwardsKeys.Public key) {
        return EngineCall.orFault(Fault.FUNCTION_FAILED, "could not verify the signature", () -> {
            engine.initVerify(key.key());
            return engine;
        });
    }

    /**
     * No parameter is Ed25519 or Ed448 without context; any parameter is Ed25519ctx, Ed25519ph, Ed448 or Ed448ph (section
     * 6.3.15, "EdDSA").
     */
    private static boolean isPure(MechanismParameters parameters) {
        return parameters instanceof NoParameters;
    }

    /** The slower engine that supports contexts, prehash and long messages. */
    private Signature variant(MechanismParameters given) {
        if (isPure(given)) {
            return engines.signature("EdDSA");
        }
        EddsaParameters parameters = Checks.parameters(EddsaParameters.class, given);
        if (parameters.context().length > MAX_CONTEXT) {
            throw Fault.MECHANISM_PARAM_INVALID.because(
                    "the context must be at most 255 bytes long, not " + parameters.context().length);
        }
        return EngineCall.orFault(Fault.MECHANISM_PARAM_INVALID, "no engine supports this variant of EdDSA", () -> {
            Signature signature = engines.signature("EdDSA");
            signature.setParameter(new EdDSAParameterSpec(parameters.prehash(), parameters.context()));
            return signature;
        });
    }

    private static boolean isPrehash(MechanismParameters parameters) {
        return parameters instanceof EddsaParameters eddsa && eddsa.prehash();
    }

    /** A running signature. */
    private record Running(EdwardsCurve curve, Signature signature, EnginePool<Signature> spare, EdwardsMessage message)
            implements Signer {
        @Override
        public boolean keepsInput() {
            return true;
        }

        @Override
        public void update(byte[] data, int offset, int length) {
            message.update(data, offset, length);
        }

        @Override
        public byte[] sign() {
            byte[] made = EngineCall.orFault(Fault.FUNCTION_FAILED, "signing failed", message.engine()::sign);
            spare.giveBack(signature);
            return made;
        }

        @Override
        public int signatureLength() {
            return curve.signatureLength();
        }
    }

    /** A running verification. */
    private record Checking(EdwardsCurve curve, EdwardsMessage message) implements Verifier {
        @Override
        public boolean keepsInput() {
            return true;
        }

        @Override
        public void update(byte[] data, int offset, int length) {
            message.update(data, offset, length);
        }

        @Override
        public void verify(byte[] signature) {
            if (signature.length != curve.signatureLength()) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            boolean good = EngineCall.orFault(
                    Fault.SIGNATURE_INVALID,
                    "the engine rejected the signature",
                    () -> message.engine().verify(signature));
            if (!good) {
                throw Fault.SIGNATURE_INVALID.because("the signature does not match");
            }
        }
    }
}
