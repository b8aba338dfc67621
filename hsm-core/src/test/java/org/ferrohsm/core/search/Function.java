// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ck;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.CbcDataParameters;
import org.ferrohsm.core.mechanism.parameter.EcdhParameters;
import org.ferrohsm.core.mechanism.parameter.HkdfParameters;
import org.ferrohsm.core.mechanism.parameter.Ike1PrfParameters;
import org.ferrohsm.core.mechanism.parameter.IkeExpansionParameters;
import org.ferrohsm.core.mechanism.parameter.IkePrfParameters;
import org.ferrohsm.core.mechanism.parameter.KbkdfParameters;
import org.ferrohsm.core.mechanism.parameter.OtherKeyParameters;
import org.ferrohsm.core.mechanism.parameter.PrfField;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.mechanism.parameter.TlsDerivationParameters;
import org.ferrohsm.core.mechanism.parameter.TlsExtendedParameters;
import org.ferrohsm.core.mechanism.parameter.TlsKeyParameters;

/**
 * A derivation with parameters. They are chosen so that mechanisms that compute the same function give the same key: HMAC of
 * {@link #TEXT}, or the cipher of {@link #BLOCK}.
 *
 * @param length of what it gives, in bytes
 * @param at which of several keys is taken
 * @param partners the known key that goes in with another as base key, and the known base key of another
 */
record Function(String name, int length, int at, List<byte[]> partners, Parameters parameters) {
    static final byte[] TEXT = {1, 2, 1};
    static final byte[] BLOCK = new byte[16];

    static final byte[] ONE = {1};
    static final byte[] ZERO = {0};
    static final byte[] ZEROS = new byte[16];

    private static final byte[] NONE = new byte[0];
    private static final byte[] RANDOM = new byte[32];

    /** The call, for the handle of another key, and a template for the further keys of the mechanism. */
    @FunctionalInterface
    interface Parameters {
        MechanismCall call(long other, Template template);
    }

    static {
        BLOCK[15] = 2;
    }

    static final List<Function> OF_ONE = List.of(
            one("CKM_HKDF_DERIVE, to expand", 32, hkdf(Ckm.CKM_HKDF_DERIVE, false, true, 0)),
            one("CKM_HKDF_DERIVE, to extract", 32, hkdf(Ckm.CKM_HKDF_DERIVE, true, false, 0)),
            one("CKM_HKDF_DERIVE", 32, hkdf(Ckm.CKM_HKDF_DERIVE, true, true, 0)),
            one("CKM_HKDF_DATA", 32, hkdf(Ckm.CKM_HKDF_DATA, false, true, 0)),
            one("CKM_SP800_108_COUNTER_KDF", 32, kbkdf(Ckm.CKM_SHA256_HMAC, List.of(), counter(), text(2, 1))),
            one("CKM_SP800_108_COUNTER_KDF by CMAC", 16, kbkdf(Ckm.CKM_AES_CMAC, List.of(), counter(), text(2, 1))),
            new Function(
                    "CKM_SP800_108_COUNTER_KDF, the further key",
                    32,
                    1,
                    List.of(),
                    (other, template) -> kbkdf(Ckm.CKM_SHA256_HMAC, List.of(template), text(1), counter(), text(1))),
            one("CKM_IKE_PRF_DERIVE", 32, ike(Ckm.CKM_SHA256_HMAC, false, 0)),
            one("CKM_IKE_PRF_DERIVE of the key as data", 16, ike(Ckm.CKM_AES_CMAC, true, 0)),
            one(
                    "CKM_IKE2_PRF_PLUS_DERIVE",
                    32,
                    new MechanismCall(
                            Ckm.CKM_IKE2_PRF_PLUS_DERIVE,
                            new IkeExpansionParameters(Ckm.CKM_SHA256_HMAC, false, 0, new byte[] {1, 2}, List.of()))),
            one(
                    "CKM_IKE1_EXTENDED_DERIVE",
                    48,
                    new MechanismCall(
                            Ckm.CKM_IKE1_EXTENDED_DERIVE,
                            new IkeExpansionParameters(Ckm.CKM_SHA256_HMAC, false, 0, TEXT, List.of()))),
            one(
                    "CKM_AES_ECB_ENCRYPT_DATA",
                    16,
                    new MechanismCall(Ckm.CKM_AES_ECB_ENCRYPT_DATA, new StringDataParameters(BLOCK))),
            one(
                    "CKM_AES_CBC_ENCRYPT_DATA",
                    16,
                    new MechanismCall(Ckm.CKM_AES_CBC_ENCRYPT_DATA, new CbcDataParameters(new byte[16], BLOCK))),
            one("CKM_SHA256_KEY_DERIVATION", 32, MechanismCall.of(Ckm.CKM_SHA256_KEY_DERIVATION)),
            one(
                    "CKM_TLS12_MASTER_KEY_DERIVE_DH",
                    48,
                    new MechanismCall(
                            Ckm.CKM_TLS12_MASTER_KEY_DERIVE_DH,
                            new TlsDerivationParameters(Ckm.CKM_SHA256, NONE, RANDOM, RANDOM, NONE))),
            one(
                    "CKM_TLS12_EXTENDED_MASTER_KEY_DERIVE_DH",
                    48,
                    new MechanismCall(
                            Ckm.CKM_TLS12_EXTENDED_MASTER_KEY_DERIVE_DH,
                            new TlsExtendedParameters(Ckm.CKM_SHA256, RANDOM))),
            one(
                    "CKM_TLS12_KDF",
                    32,
                    new MechanismCall(
                            Ckm.CKM_TLS12_KDF,
                            new TlsDerivationParameters(
                                    Ckm.CKM_SHA256,
                                    "client finished".getBytes(java.nio.charset.StandardCharsets.US_ASCII),
                                    RANDOM,
                                    NONE,
                                    NONE))),
            new Function(
                    "CKM_TLS12_KEY_SAFE_DERIVE",
                    32,
                    2,
                    List.of(),
                    (other, template) -> tlsKeys(Ckm.CKM_TLS12_KEY_SAFE_DERIVE, 256, 0)));

    /** Of two keys, of which the program knows one. */
    static final List<Function> OF_TWO = List.of(
            two(
                    "CKM_HKDF_DERIVE with the key as salt",
                    32,
                    ZEROS,
                    TEXT,
                    other -> hkdf(Ckm.CKM_HKDF_DERIVE, true, false, other)),
            two("CKM_IKE_PRF_DERIVE with a new key", 32, ONE, ZEROS, other -> ike(Ckm.CKM_SHA256_HMAC, false, other)),
            two(
                    "CKM_IKE1_PRF_DERIVE",
                    32,
                    ONE,
                    ZEROS,
                    other -> new MechanismCall(
                            Ckm.CKM_IKE1_PRF_DERIVE,
                            new Ike1PrfParameters(
                                    Ckm.CKM_SHA256_HMAC, false, other, 0, new byte[] {2}, NONE, (byte) 1, List.of()))),
            two(
                    "CKM_IKE2_PRF_PLUS_DERIVE with a key",
                    32,
                    ONE,
                    ZEROS,
                    other -> new MechanismCall(
                            Ckm.CKM_IKE2_PRF_PLUS_DERIVE,
                            new IkeExpansionParameters(Ckm.CKM_SHA256_HMAC, true, other, new byte[] {2}, List.of()))),
            two(
                    "CKM_SP800_108_COUNTER_KDF by CMAC with a key",
                    16,
                    ONE,
                    ZEROS,
                    other -> kbkdf(
                            Ckm.CKM_AES_CMAC,
                            List.of(),
                            counter(),
                            new PrfField(Ck.CK_SP800_108_KEY_HANDLE, NONE, false, 0, 0, other, null))),
            two(
                    "CKM_CONCATENATE_BASE_AND_KEY",
                    0,
                    ZERO,
                    ZEROS,
                    other -> new MechanismCall(Ckm.CKM_CONCATENATE_BASE_AND_KEY, new OtherKeyParameters(other, null))));

    /** Of a private key, with a point that somebody else has sent. */
    static final List<Function> OF_PRIVATE = List.of(
            one("CKM_ECDH1_DERIVE", 28, ecdh(Ckm.CKM_ECDH1_DERIVE, Ckd.CKD_NULL)),
            one("CKM_ECDH1_DERIVE with a KDF", 32, ecdh(Ckm.CKM_ECDH1_DERIVE, Ckd.CKD_SHA256_KDF)),
            one("CKM_ECDH1_COFACTOR_DERIVE", 28, ecdh(Ckm.CKM_ECDH1_COFACTOR_DERIVE, Ckd.CKD_NULL)));

    private static MechanismCall ecdh(long mechanism, long kdf) {
        return new MechanismCall(mechanism, new EcdhParameters(kdf, NONE, Outside.POINT));
    }

    private static Function one(String name, int length, MechanismCall call) {
        return new Function(name, length, 0, List.of(), (other, template) -> call);
    }

    private static Function two(
            String name, int length, byte[] second, byte[] first, java.util.function.LongFunction<MechanismCall> call) {
        return new Function(name, length, 0, List.of(second, first), (other, template) -> call.apply(other));
    }

    private static MechanismCall hkdf(long mechanism, boolean extract, boolean expand, long salt) {
        long type = salt == 0 ? Ckf.CKF_HKDF_SALT_NULL : Ckf.CKF_HKDF_SALT_KEY;
        return new MechanismCall(
                mechanism,
                new HkdfParameters(
                        extract, expand, Ckm.CKM_SHA256, type, NONE, salt, null, expand ? new byte[] {1, 2} : NONE));
    }

    private static MechanismCall ike(long prf, boolean asData, long other) {
        byte[] first = asData ? new byte[16] : other == 0 ? TEXT : new byte[] {2, 1};
        return new MechanismCall(
                Ckm.CKM_IKE_PRF_DERIVE, new IkePrfParameters(prf, asData, other != 0, first, NONE, other, List.of()));
    }

    private static MechanismCall kbkdf(long prf, List<Template> further, PrfField... fields) {
        return new MechanismCall(
                Ckm.CKM_SP800_108_COUNTER_KDF, new KbkdfParameters(prf, List.of(fields), NONE, further));
    }

    private static PrfField counter() {
        return new PrfField(Ck.CK_SP800_108_ITERATION_VARIABLE, NONE, false, 8, 0, 0, null);
    }

    private static PrfField text(int... bytes) {
        byte[] text = new byte[bytes.length];
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) bytes[i];
        }
        return new PrfField(Ck.CK_SP800_108_BYTE_ARRAY, text, false, 0, 0, 0, null);
    }

    static MechanismCall tlsKeys(long mechanism, long macBits, long ivBits) {
        return new MechanismCall(
                mechanism, new TlsKeyParameters(Ckm.CKM_SHA256, macBits, 256, ivBits, false, RANDOM, RANDOM));
    }

    /** Derives; the handle of the key that is meant. */
    long derive(World world, long base, long other, Template template) {
        Template sized = length == 0
                ? template
                : template.toBuilder().put(Cka.CKA_VALUE_LEN, length).build();
        Template first = at == 1 ? closed(length) : sized;
        return world.hsm
                .keys()
                .deriveAll(world.session, world.calling(parameters.call(other, sized)), base, first)
                .handles()[at];
    }

    private static Template closed(int length) {
        return World.only(Cka.CKA_SIGN)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_VALUE_LEN, length)
                .build();
    }
}
