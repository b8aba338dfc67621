// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.KeyWrapper;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.mechanism.WholeSigner;
import org.ferrohsm.crypto.mechanism.WholeVerifier;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** The rows that the families build on a bare primitive, by services of the FIPS module that include the padding or chaining. */
record ModuleRows(Engines engines) {
    private static final int PKCS1_OVERHEAD = 11;
    private static final int BLOCK = 16;

    /** A row with the module's own factories for {@code type}; null if the family's row serves. */
    @Nullable
    Mechanism of(long type, ModuleScope.Kind kind) {
        Mechanism.Builder row = Mechanism.row(type, Mechanism.ANY_KEY_TYPE).gives(Gives.ITSELF);
        return switch (kind) {
            case CMAC -> row.signs(this::cmac).verifies(this::cmac).build();
            case RSA_PKCS1, RSA_PSS ->
                row.signs((key, parameters) -> signer(type, key, parameters))
                        .verifies((key, parameters) -> verifier(type, key, parameters))
                        .build();
            case RSA_OAEP -> row.wraps(new Oaep(engines)).build();
            default -> null;
        };
    }

    private MacOperation cmac(HsmObject key, MechanismParameters parameters) {
        Key secret = CipherKey.of(key, BlockCipher.AES, engines).secret();
        EnginePool<MacFunction> macs =
                new EnginePool<>(() -> EngineCall.orFault(Fault.FUNCTION_FAILED, "could not initialise the MAC", () -> {
                    Mac mac = engines.mac("AESCMAC");
                    mac.init(secret);
                    return new EngineMac(mac);
                }));
        return new MacOperation(
                macs, parameters instanceof NoParameters ? BLOCK : MacOperation.length(parameters, BLOCK));
    }

    private Signer signer(long type, HsmObject key, MechanismParameters parameters) {
        RsaKeys.Private prepared = RsaKeys.privateKey(key, engines);
        RsaSignature running = EngineCall.orFault(Fault.FUNCTION_FAILED, "the engine rejected the key", () -> {
            Signature signature = signature(type, parameters);
            signature.initSign(prepared.key(), engines.random());
            return new RsaSignature(signature, prepared.bytes());
        });
        return type != Ckm.CKM_RSA_PKCS
                ? running
                : new WholeSigner(prepared.bytes() - PKCS1_OVERHEAD, prepared.bytes(), data -> {
                    running.update(data, 0, data.length);
                    return running.sign();
                });
    }

    private Verifier verifier(long type, HsmObject key, MechanismParameters parameters) {
        RsaKeys.Public prepared = RsaKeys.publicKey(key, engines);
        RsaSignature running = EngineCall.orFault(Fault.FUNCTION_FAILED, "the engine rejected the key", () -> {
            Signature signature = signature(type, parameters);
            signature.initVerify(prepared.key());
            return new RsaSignature(signature, prepared.bytes());
        });
        return type != Ckm.CKM_RSA_PKCS
                ? running
                : new WholeVerifier(prepared.bytes() - PKCS1_OVERHEAD, (data, signature) -> {
                    running.update(data, 0, data.length);
                    running.verify(signature);
                });
    }

    private Signature signature(long type, MechanismParameters parameters) throws GeneralSecurityException {
        if (parameters instanceof PssParameters pss) {
            String hash = Hash.ofMechanism(pss.hash()).orElseThrow().digestName();
            Signature signature = engines.signature("RSASSA-PSS");
            signature.setParameter(
                    new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), (int) pss.saltLength(), 1));
            return signature;
        }
        return engines.signature(
                RsaFamily.hashOf(type)
                                .map(hash -> hash.digestName().replace("SHA-", "SHA"))
                                .orElse("NONE") + "withRSA");
    }

    private record RsaSignature(Signature engine, int signatureLength) implements Signer, Verifier {
        @Override
        public void update(byte[] data, int offset, int length) {
            try {
                engine.update(data, offset, length);
            } catch (SignatureException e) {
                throw Fault.FUNCTION_FAILED.because("the engine rejected the data", e);
            }
        }

        @Override
        public byte[] sign() {
            return EngineCall.orFault(Fault.FUNCTION_FAILED, "signing failed", engine::sign);
        }

        @Override
        public void verify(byte[] signature) {
            if (signature.length != signatureLength) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            if (!EngineCall.orFault(
                    Fault.SIGNATURE_INVALID, "the engine rejected the signature", () -> engine.verify(signature))) {
                throw Fault.SIGNATURE_INVALID.because("the signature does not match");
            }
        }

        @Override
        public boolean keepsInput() {
            return false;
        }

        @Override
        public boolean takesAnyInput() {
            return true;
        }
    }

    /** In approved mode, the module has OAEP only for wrapping keys. */
    private record Oaep(Engines engines) implements KeyWrapper {
        @Override
        public byte[] wrap(HsmObject wrappingKey, SecretBytes serialised, MechanismParameters parameters) {
            RsaKeys.Public key = RsaKeys.publicKey(wrappingKey, engines);
            if (serialised.length() > OaepEncoding.of(parameters, engines).capacity(key.bytes())) {
                throw Fault.KEY_SIZE_RANGE.because(
                        "a key of " + serialised.length() + " bytes is too long for this wrapping key");
            }
            return EngineCall.orFault(
                    Fault.FUNCTION_FAILED,
                    "wrapping failed",
                    () -> cipher(Cipher.WRAP_MODE, key.key(), parameters).wrap(new LentKey("RAW", serialised)));
        }

        @Override
        public SecretBytes unwrap(HsmObject unwrappingKey, byte[] wrapped, MechanismParameters parameters) {
            RsaKeys.Private key = RsaKeys.privateKey(unwrappingKey, engines);
            if (wrapped.length != key.bytes()) {
                throw Fault.WRAPPED_KEY_LEN_RANGE.because(
                        "invalid length for a wrapped key: " + wrapped.length + " bytes");
            }
            Cipher cipher = EngineCall.orFault(
                    Fault.FUNCTION_FAILED,
                    "the engine rejected the key",
                    () -> cipher(Cipher.UNWRAP_MODE, key.key(), parameters));
            return SecretBytes.adopt(EngineCall.orFault(
                    Fault.WRAPPED_KEY_INVALID,
                    "unwrapping failed: the key is wrong or the data is damaged",
                    () -> cipher.unwrap(wrapped, "RAW", Cipher.SECRET_KEY).getEncoded()));
        }

        private Cipher cipher(int mode, Key key, MechanismParameters parameters) throws GeneralSecurityException {
            OaepParameters oaep = Checks.parameters(OaepParameters.class, parameters);
            String hash = Hash.ofMechanism(oaep.hash()).orElseThrow().digestName();
            Cipher cipher = engines.cipher("RSA/NONE/OAEPPadding");
            cipher.init(
                    mode,
                    key,
                    new OAEPParameterSpec(
                            hash, "MGF1", new MGF1ParameterSpec(hash), new PSource.PSpecified(oaep.label())),
                    engines.random());
            return cipher;
        }
    }
}
