// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import java.util.Map;
import org.ferrohsm.core.mechanism.parameter.EcdhAesWrapParameters;
import org.ferrohsm.core.mechanism.parameter.EddsaParameters;
import org.ferrohsm.core.mechanism.parameter.HashSignContextParameters;
import org.ferrohsm.core.mechanism.parameter.KmacParameters;
import org.ferrohsm.core.mechanism.parameter.MuParameters;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.mechanism.parameter.RsaAesWrapParameters;
import org.ferrohsm.core.mechanism.parameter.SignContextParameters;
import org.ferrohsm.wire.ParameterLayout;
import org.ferrohsm.wire.WireWriter;

/** Structs of asymmetric signatures and encryption. */
final class SignatureParameterWriters {
    static final Map<ParameterLayout, ParameterWriter> ALL = Map.of(
            ParameterLayout.CK_RSA_PKCS_PSS_PARAMS,
                    ParameterWriter.of(PssParameters.class, SignatureParameterWriters::pss),
            ParameterLayout.CK_RSA_PKCS_OAEP_PARAMS,
                    ParameterWriter.of(OaepParameters.class, SignatureParameterWriters::oaep),
            ParameterLayout.CK_RSA_AES_KEY_WRAP_PARAMS,
                    ParameterWriter.of(RsaAesWrapParameters.class, SignatureParameterWriters::rsaAes),
            ParameterLayout.CK_ECDH_AES_KEY_WRAP_PARAMS,
                    ParameterWriter.of(EcdhAesWrapParameters.class, SignatureParameterWriters::ecdhAes),
            ParameterLayout.CK_SIGN_ADDITIONAL_CONTEXT,
                    ParameterWriter.of(SignContextParameters.class, SignatureParameterWriters::context),
            ParameterLayout.CK_HASH_SIGN_ADDITIONAL_CONTEXT,
                    ParameterWriter.of(HashSignContextParameters.class, SignatureParameterWriters::hashContext),
            ParameterLayout.CK_KMAC_PARAMS, ParameterWriter.of(KmacParameters.class, SignatureParameterWriters::kmac),
            ParameterLayout.CK_MU_GEN_PARAMS, ParameterWriter.of(MuParameters.class, SignatureParameterWriters::mu),
            ParameterLayout.CK_EDDSA_PARAMS,
                    ParameterWriter.of(EddsaParameters.class, SignatureParameterWriters::eddsa));

    private SignatureParameterWriters() {}

    private static void pss(PssParameters parameters, WireWriter out) {
        out.ulong(parameters.hash());
        out.ulong(parameters.mgf());
        out.ulong(parameters.saltLength());
    }

    private static void oaep(OaepParameters parameters, WireWriter out) {
        out.ulong(parameters.hash());
        out.ulong(parameters.mgf());
        out.ulong(parameters.source());
        out.block(parameters.label());
    }

    private static void rsaAes(RsaAesWrapParameters parameters, WireWriter out) {
        out.ulong(parameters.aesKeyBits());
        oaep(parameters.oaep(), out);
    }

    private static void ecdhAes(EcdhAesWrapParameters parameters, WireWriter out) {
        out.ulong(parameters.aesKeyBits());
        out.ulong(parameters.kdf());
        out.block(parameters.sharedData());
    }

    private static void context(SignContextParameters parameters, WireWriter out) {
        out.ulong(parameters.hedge());
        out.block(parameters.context());
    }

    private static void hashContext(HashSignContextParameters parameters, WireWriter out) {
        out.ulong(parameters.hedge());
        out.block(parameters.context());
        out.ulong(parameters.hash());
    }

    private static void kmac(KmacParameters parameters, WireWriter out) {
        out.ulong(parameters.key());
        out.ulong(parameters.length());
        out.block(parameters.customization());
    }

    private static void mu(MuParameters parameters, WireWriter out) {
        out.ulong(parameters.handle());
        out.block(parameters.keyHash());
        out.block(parameters.context());
    }

    private static void eddsa(EddsaParameters parameters, WireWriter out) {
        out.octet(parameters.prehash() ? 1 : 0);
        out.block(parameters.context());
    }
}
