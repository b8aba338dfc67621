// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyAction.Decapsulate;
import org.ferrohsm.core.admin.KeyAction.Decrypt;
import org.ferrohsm.core.admin.KeyAction.Derive;
import org.ferrohsm.core.admin.KeyAction.Encrypt;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.Sign;
import org.ferrohsm.core.admin.KeyAction.Unwrap;
import org.ferrohsm.core.admin.KeyAction.Verify;
import org.ferrohsm.core.admin.KeyAction.Wrap;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.EcdhParameters;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;

/** What an algorithm's name means for a key: a mechanism, and the input for it. */
record Algorithm(String name, MechanismCall call, byte[] input) {
    static final String GCM = "AES-GCM";
    static final int NONCE_BYTES = 12;
    static final int TAG_BITS = 128;

    private static final int TEMPORARY_BITS = 256;
    private static final int X25519_BYTES = 32;

    private static final String ANY_ML_DSA = "ML-DSA";
    static final String RSA_AES = "RSA-AES-KWP";

    /** The mechanisms that use one hash. Only the suffixes without a dash, those of JWS, can be chosen by name. */
    private record Suite(String suffix, Hash hash, long mgf, long ecdsa, long pkcs1, long pss, long hmac) {}

    private static final List<Suite> SUITES = List.of(
            new Suite(
                    "256",
                    Hash.SHA256,
                    Ckg.CKG_MGF1_SHA256,
                    Ckm.CKM_ECDSA_SHA256,
                    Ckm.CKM_SHA256_RSA_PKCS,
                    Ckm.CKM_SHA256_RSA_PKCS_PSS,
                    Ckm.CKM_SHA256_HMAC),
            new Suite(
                    "384",
                    Hash.SHA384,
                    Ckg.CKG_MGF1_SHA384,
                    Ckm.CKM_ECDSA_SHA384,
                    Ckm.CKM_SHA384_RSA_PKCS,
                    Ckm.CKM_SHA384_RSA_PKCS_PSS,
                    Ckm.CKM_SHA384_HMAC),
            new Suite(
                    "512",
                    Hash.SHA512,
                    Ckg.CKG_MGF1_SHA512,
                    Ckm.CKM_ECDSA_SHA512,
                    Ckm.CKM_SHA512_RSA_PKCS,
                    Ckm.CKM_SHA512_RSA_PKCS_PSS,
                    Ckm.CKM_SHA512_HMAC),
            new Suite(
                    "-SHA1",
                    Hash.SHA1,
                    Ckg.CKG_MGF1_SHA1,
                    Ckm.CKM_ECDSA_SHA1,
                    Ckm.CKM_SHA1_RSA_PKCS,
                    Ckm.CKM_SHA1_RSA_PKCS_PSS,
                    Ckm.CKM_SHA_1_HMAC),
            new Suite(
                    "-SHA224",
                    Hash.SHA224,
                    Ckg.CKG_MGF1_SHA224,
                    Ckm.CKM_ECDSA_SHA224,
                    Ckm.CKM_SHA224_RSA_PKCS,
                    Ckm.CKM_SHA224_RSA_PKCS_PSS,
                    Ckm.CKM_SHA224_HMAC),
            new Suite(
                    "-SHA3-224",
                    Hash.SHA3_224,
                    Ckg.CKG_MGF1_SHA3_224,
                    Ckm.CKM_ECDSA_SHA3_224,
                    Ckm.CKM_SHA3_224_RSA_PKCS,
                    Ckm.CKM_SHA3_224_RSA_PKCS_PSS,
                    Ckm.CKM_SHA3_224_HMAC),
            new Suite(
                    "-SHA3-256",
                    Hash.SHA3_256,
                    Ckg.CKG_MGF1_SHA3_256,
                    Ckm.CKM_ECDSA_SHA3_256,
                    Ckm.CKM_SHA3_256_RSA_PKCS,
                    Ckm.CKM_SHA3_256_RSA_PKCS_PSS,
                    Ckm.CKM_SHA3_256_HMAC),
            new Suite(
                    "-SHA3-384",
                    Hash.SHA3_384,
                    Ckg.CKG_MGF1_SHA3_384,
                    Ckm.CKM_ECDSA_SHA3_384,
                    Ckm.CKM_SHA3_384_RSA_PKCS,
                    Ckm.CKM_SHA3_384_RSA_PKCS_PSS,
                    Ckm.CKM_SHA3_384_HMAC),
            new Suite(
                    "-SHA3-512",
                    Hash.SHA3_512,
                    Ckg.CKG_MGF1_SHA3_512,
                    Ckm.CKM_ECDSA_SHA3_512,
                    Ckm.CKM_SHA3_512_RSA_PKCS,
                    Ckm.CKM_SHA3_512_RSA_PKCS_PSS,
                    Ckm.CKM_SHA3_512_HMAC));

    static Algorithm of(KeyType type, KeyAction action) {
        if (action instanceof Sign sign) {
            return signature(type, action, sign.scheme(), sign.data());
        } else if (FileCalls.covers(action)) {
            return new Algorithm("", FileCalls.method(type, action).call(), new byte[0]);
        } else if (action instanceof Verify verify) {
            return signature(type, action, verify.scheme(), verify.data());
        } else if (action instanceof Encrypt encrypt) {
            return cipher(type, action, encrypt.plaintext(), encrypt.associatedData(), encrypt.pkcs1());
        } else if (action instanceof Decrypt decrypt) {
            return cipher(type, action, decrypt.ciphertext(), decrypt.associatedData(), decrypt.pkcs1());
        } else if (action instanceof Wrap wrap) {
            return wrapping(type, action, wrap.algorithm(), new byte[0]);
        } else if (action instanceof Unwrap unwrap) {
            return wrapping(type, action, unwrap.algorithm(), unwrap.wrapped());
        } else if (action instanceof Derive derive
                && !type.isSecret()
                && type.uses().contains(KeyUsage.DERIVE)) {
            return new Algorithm("ECDH", MechanismCall.of(Ckm.CKM_ECDH1_DERIVE), derive.publicKey());
        } else if (action instanceof Decapsulate decapsulate && type.keyType() == Ckk.CKK_ML_KEM) {
            return new Algorithm(
                    type.name().replace('_', '-'), MechanismCall.of(Ckm.CKM_ML_KEM), decapsulate.ciphertext());
        }
        throw unfit(action);
    }

    /** The call for the public key in the input. On one curve, all have the same length and the same bytes before their point. */
    MechanismCall agreement(ClientKeyVersion key) {
        byte[] own = key.publicKey();
        int start = own.length
                - (key.type() == KeyType.X25519
                        ? X25519_BYTES
                        : 1 + 2 * key.type().ecdsaWidth());
        if (input.length != own.length || !Arrays.equals(own, 0, start, input, 0, start)) {
            throw Fault.PUBLIC_KEY_INVALID.because("the public key must be a SubjectPublicKeyInfo in DER for "
                    + KeySpec.of(key.attributes()).toString() + ", with an uncompressed point");
        }
        return new MechanismCall(
                call.type(),
                new EcdhParameters(Ckd.CKD_NULL, new byte[0], Arrays.copyOfRange(input, start, input.length)));
    }

    private static Algorithm wrapping(KeyType type, KeyAction action, String name, byte[] data) {
        if (type == KeyType.RSA && name.equals(RSA_AES)) {
            return new Algorithm(name, rsaAes(Hash.SHA256.digestName()), data);
        }
        Algorithm usual = type == KeyType.AES
                ? new Algorithm("AES-KWP", MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), data)
                : cipher(type, action, data, new byte[0], false);
        if (!name.isEmpty() && !name.equals(usual.name)) {
            throw Fault.MECHANISM_INVALID.because("the algorithm does not fit this key: try " + usual.name
                    + (type == KeyType.RSA ? " or " + RSA_AES : ""));
        }
        return usual;
    }

    /** OAEP with this hash for a new AES-256 key, and AES-KWP with that key. */
    static MechanismCall rsaAes(String hash) {
        return new MechanismCall(
                Ckm.CKM_RSA_AES_KEY_WRAP, new RsaAesWrapParameters(TEMPORARY_BITS, oaep(hash, new byte[0])));
    }

    private static Algorithm signature(KeyType type, KeyAction action, Scheme wanted, byte[] data) {
        if (type.defaultSignature().isEmpty()) {
            throw unfit(action);
        }
        List<String> names = wanted.algorithms();
        String name = names.isEmpty()
                ? type.defaultSignature()
                : names.stream().filter(each -> fits(type, each)).findFirst().orElse("");
        boolean isMlDsa = type.keyType() == Ckk.CKK_ML_DSA;
        boolean pure = type == KeyType.ED25519 || isMlDsa;
        boolean byMu = wanted.hash().equals(Scheme.MU);
        if (byMu && !(isMlDsa && wanted.prehashed())) {
            throw Fault.MECHANISM_INVALID.because(
                    "only an ML-DSA key takes an external mu, and only as prehashed data");
        }
        if (byMu && data.length != ExternalMu.LENGTH) {
            throw Fault.DATA_LEN_RANGE.because("an external mu must have 64 bytes");
        }
        if (wanted.prehashed() && !byMu && (pure || type == KeyType.HMAC)) {
            throw Fault.MECHANISM_INVALID.because(
                    "this key needs the data itself" + (isMlDsa ? " or its external mu" : "") + ", not a digest");
        }
        if (pure && (name.equals(type.defaultSignature()) || name.equals(ANY_ML_DSA))) {
            long mechanism = byMu ? Ckm.CKM_ML_DSA_EXTERNAL_MU : isMlDsa ? Ckm.CKM_ML_DSA : Ckm.CKM_EDDSA;
            return new Algorithm(type.defaultSignature(), MechanismCall.of(mechanism), data);
        }
        // JWS has a name of its own for ES256 on this curve.
        String plain = type == KeyType.SECP256K1 && name.equals(type.defaultSignature()) ? "ES256" : name;
        Suite named = SUITES.stream()
                .filter(each -> plain.length() == 2 + "256".length() && plain.endsWith(each.suffix))
                .findFirst()
                .orElse(null);
        if (named == null || !fits(type, name) || pure) {
            throw Fault.MECHANISM_INVALID.because(
                    "the algorithm does not fit this key: try " + type.defaultSignature());
        }
        String scheme = name.substring(0, 2);
        if (wanted.hash().equals(Scheme.NO_HASH)) {
            return unhashed(scheme, wanted, data);
        }
        Algorithm hashed = hashed(scheme, wanted.hash().isEmpty() ? named : suite(wanted.hash()), wanted, data);
        return type == KeyType.SECP256K1 && hashed.name.equals("ES256")
                ? new Algorithm(type.defaultSignature(), hashed.call, hashed.input)
                : hashed;
    }

    private static Suite suite(String hash) {
        return SUITES.stream()
                .filter(each -> each.hash.digestName().equals(hash))
                .findFirst()
                .orElseThrow(() -> Fault.MECHANISM_INVALID.because("there is no hash of that name"));
    }

    /** The parameters of OAEP with one hash for both purposes. */
    static OaepParameters oaep(String hash, byte[] label) {
        Suite suite = suite(hash);
        return new OaepParameters(suite.hash.mechanism(), suite.mgf, Ckz.CKZ_DATA_SPECIFIED, label);
    }

    private static Algorithm unhashed(String scheme, Scheme wanted, byte[] data) {
        if (!wanted.prehashed() || scheme.equals("PS")) {
            throw Fault.MECHANISM_INVALID.because(
                    "without a hash, the data must be a digest, and RSA needs PKCS#1 v1.5");
        }
        return new Algorithm(
                scheme + "-none", MechanismCall.of(scheme.equals("RS") ? Ckm.CKM_RSA_PKCS : Ckm.CKM_ECDSA), data);
    }

    private static boolean fits(KeyType type, String name) {
        return name.regionMatches(0, type.defaultSignature(), 0, 2) || (type == KeyType.RSA && name.startsWith("PS"));
    }

    private static Algorithm hashed(String scheme, Suite suite, Scheme wanted, byte[] data) {
        String name = scheme + suite.suffix;
        Hash hash = suite.hash;
        boolean prehashed = wanted.prehashed();
        boolean anyLength = scheme.equals("ES") && !wanted.hash().isEmpty();
        if (prehashed && !anyLength && data.length != hash.length()) {
            throw Fault.DATA_LEN_RANGE.because(name + " needs a digest of " + hash.length() + " bytes");
        }
        return switch (scheme) {
            case "ES" -> new Algorithm(name, MechanismCall.of(prehashed ? Ckm.CKM_ECDSA : suite.ecdsa), data);
            case "PS" ->
                new Algorithm(
                        name,
                        new MechanismCall(
                                prehashed ? Ckm.CKM_RSA_PKCS_PSS : suite.pss,
                                new PssParameters(
                                        hash.mechanism(),
                                        suite.mgf,
                                        wanted.salt().orElse((long) hash.length()))),
                        data);
            case "RS" ->
                prehashed
                        ? new Algorithm(name, MechanismCall.of(Ckm.CKM_RSA_PKCS), join(hash.digestInfoPrefix(), data))
                        : new Algorithm(name, MechanismCall.of(suite.pkcs1), data);
            default -> new Algorithm(name, MechanismCall.of(suite.hmac), data);
        };
    }

    private static Algorithm cipher(KeyType type, KeyAction action, byte[] data, byte[] associated, boolean pkcs1) {
        if (pkcs1) {
            if (type != KeyType.RSA) {
                throw Fault.MECHANISM_INVALID.because("only RSA keys have a padding scheme");
            }
            if (associated.length > 0) {
                throw Fault.MECHANISM_INVALID.because("PKCS#1 v1.5 cannot protect associated data");
            }
            return new Algorithm("RSA1_5", MechanismCall.of(Ckm.CKM_RSA_PKCS), data);
        }
        if (type == KeyType.RSA) {
            return new Algorithm(
                    "RSA-OAEP-256",
                    new MechanismCall(Ckm.CKM_RSA_PKCS_OAEP, oaep(Hash.SHA256.digestName(), associated)),
                    data);
        }
        if (type != KeyType.AES) {
            throw unfit(action);
        }
        if (action instanceof Encrypt) {
            return new Algorithm(GCM, MechanismCall.of(Ckm.CKM_AES_GCM), data);
        }
        if (data.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            throw Fault.ENCRYPTED_DATA_LEN_RANGE.because("the ciphertext is too short");
        }
        return new Algorithm(
                GCM,
                new MechanismCall(
                        Ckm.CKM_AES_GCM, new GcmParameters(Arrays.copyOf(data, NONCE_BYTES), associated, TAG_BITS)),
                Arrays.copyOfRange(data, NONCE_BYTES, data.length));
    }

    /** The token chooses the nonce, so an approval does not depend on it. */
    static MessageParameters randomNonce() {
        return new MessageParameters(new byte[NONCE_BYTES], 0, Ckg.CKG_GENERATE_RANDOM, new byte[0], TAG_BITS, -1);
    }

    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static HsmException unfit(KeyAction action) {
        return Fault.KEY_TYPE_INCONSISTENT.because("a key of this type cannot " + action.right() + " over HTTP");
    }
}
