// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.crypto.mechanism.Hash;

/** What an algorithm's name means for a key: a mechanism, and the input for it. */
record Algorithm(String name, MechanismCall call, byte[] input) {
    static final String GCM = "AES-GCM";
    static final int NONCE_BYTES = 12;
    static final int TAG_BITS = 128;

    /** The mechanisms that use one hash. */
    private record Suite(Hash hash, long mgf, long ecdsa, long pkcs1, long pss, long hmac) {}

    private static final Map<String, Suite> SUITES = Map.of(
            "256",
                    new Suite(
                            Hash.SHA256,
                            Ckg.CKG_MGF1_SHA256,
                            Ckm.CKM_ECDSA_SHA256,
                            Ckm.CKM_SHA256_RSA_PKCS,
                            Ckm.CKM_SHA256_RSA_PKCS_PSS,
                            Ckm.CKM_SHA256_HMAC),
            "384",
                    new Suite(
                            Hash.SHA384,
                            Ckg.CKG_MGF1_SHA384,
                            Ckm.CKM_ECDSA_SHA384,
                            Ckm.CKM_SHA384_RSA_PKCS,
                            Ckm.CKM_SHA384_RSA_PKCS_PSS,
                            Ckm.CKM_SHA384_HMAC),
            "512",
                    new Suite(
                            Hash.SHA512,
                            Ckg.CKG_MGF1_SHA512,
                            Ckm.CKM_ECDSA_SHA512,
                            Ckm.CKM_SHA512_RSA_PKCS,
                            Ckm.CKM_SHA512_RSA_PKCS_PSS,
                            Ckm.CKM_SHA512_HMAC));

    static Algorithm of(RingType type, KeyCall call) {
        return switch (call.operation()) {
            case SIGN, VERIFY -> signature(type, call);
            case ENCRYPT, DECRYPT -> cipher(type, call);
            case WRAP, UNWRAP ->
                type == RingType.AES
                        ? new Algorithm("AES-KWP", MechanismCall.of(Ckm.CKM_AES_KEY_WRAP_KWP), call.data())
                        : cipher(type, KeyCall.of(call.operation(), call.key(), 0, call.data(), new byte[0]));
            default -> throw Fault.ARGUMENTS_BAD.because(call.operation() + " is not an operation with a key");
        };
    }

    private static Algorithm signature(RingType type, KeyCall call) {
        if (type.defaultSignature.isEmpty()) {
            throw unfit(call);
        }
        String name = call.algorithm().isEmpty() ? type.defaultSignature : chosen(type, call.algorithm());
        if (call.prehashed() && (type == RingType.ED25519 || type == RingType.HMAC)) {
            throw Fault.MECHANISM_INVALID.because("this key needs the data itself, not a digest");
        }
        if (type == RingType.ED25519 && name.equals("EdDSA")) {
            return new Algorithm(name, MechanismCall.of(Ckm.CKM_EDDSA), call.data());
        }
        Suite suite = name.length() > 2 ? SUITES.get(name.substring(2)) : null;

        if (suite == null || !fits(type, name) || type == RingType.ED25519) {
            throw Fault.MECHANISM_INVALID.because("the algorithm does not fit this key: try " + type.defaultSignature);
        }
        return hashed(name, suite, call.data(), call.prehashed());
    }

    private static String chosen(RingType type, String names) {
        for (String name : names.split(" ", -1)) {
            if (fits(type, name)) {
                return name;
            }
        }
        return names;
    }

    private static boolean fits(RingType type, String name) {
        return name.regionMatches(0, type.defaultSignature, 0, 2) || (type == RingType.RSA && name.startsWith("PS"));
    }

    private static Algorithm hashed(String name, Suite suite, byte[] data, boolean prehashed) {
        Hash hash = suite.hash;
        if (prehashed && data.length != hash.length()) {
            throw Fault.DATA_LEN_RANGE.because(name + " needs a digest of " + hash.length() + " bytes");
        }
        return switch (name.substring(0, 2)) {
            case "ES" -> new Algorithm(name, MechanismCall.of(prehashed ? Ckm.CKM_ECDSA : suite.ecdsa), data);
            case "PS" ->
                new Algorithm(
                        name,
                        new MechanismCall(
                                prehashed ? Ckm.CKM_RSA_PKCS_PSS : suite.pss,
                                new PssParameters(hash.mechanism(), suite.mgf, hash.length())),
                        data);
            case "RS" ->
                prehashed
                        ? new Algorithm(name, MechanismCall.of(Ckm.CKM_RSA_PKCS), join(hash.digestInfoPrefix(), data))
                        : new Algorithm(name, MechanismCall.of(suite.pkcs1), data);
            default -> new Algorithm(name, MechanismCall.of(suite.hmac), data);
        };
    }

    private static Algorithm cipher(RingType type, KeyCall call) {
        byte[] data = call.data();
        if (type == RingType.RSA) {
            return new Algorithm(
                    "RSA-OAEP-256",
                    new MechanismCall(
                            Ckm.CKM_RSA_PKCS_OAEP,
                            new OaepParameters(
                                    Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, Ckz.CKZ_DATA_SPECIFIED, call.extra())),
                    data);
        }
        if (type != RingType.AES) {
            throw unfit(call);
        }
        if (call.operation() == Right.ENCRYPT) {
            return new Algorithm(GCM, MechanismCall.of(Ckm.CKM_AES_GCM), data);
        }
        if (data.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            throw Fault.ENCRYPTED_DATA_LEN_RANGE.because("the ciphertext is too short");
        }
        return new Algorithm(
                GCM,
                new MechanismCall(
                        Ckm.CKM_AES_GCM, new GcmParameters(Arrays.copyOf(data, NONCE_BYTES), call.extra(), TAG_BITS)),
                Arrays.copyOfRange(data, NONCE_BYTES, data.length));
    }

    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static HsmException unfit(KeyCall call) {
        return Fault.KEY_TYPE_INCONSISTENT.because("a key of this type cannot " + call.operation() + " over HTTP");
    }
}
