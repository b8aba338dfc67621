// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;

/**
 * Mechanisms of the specification that are not there, and why.
 *
 * @param mechanisms their names; with a star at the end, all that begin so
 * @param reason a sentence for docs/reference/mechanisms.md
 */
record LeftOut(List<String> mechanisms, String reason) {
    static final List<LeftOut> ALL = List.of(
            new LeftOut(
                    List.of("CKM_HSS_KEY_PAIR_GEN", "CKM_XMSS_KEY_PAIR_GEN", "CKM_XMSSMT_KEY_PAIR_GEN"),
                    "their private keys have a state, and become insecure if the store is copied or"
                            + " restored. Verifying signatures is supported"),
            new LeftOut(
                    List.of("CKM_RSA_X9_31", "CKM_SHA1_RSA_X9_31", "CKM_RSA_9796"),
                    "withdrawn standards that no engine supports"),
            new LeftOut(
                    List.of("CKM_RSA_PKCS_TPM_1_1", "CKM_RSA_PKCS_OAEP_TPM_1_1"),
                    "the encodings of TPM 1.1, a chip that is no longer made"),
            new LeftOut(
                    List.of("CKM_ECMQV_DERIVE", "CKM_X9_42_MQV_DERIVE", "CKM_X9_42_DH_HYBRID_DERIVE"),
                    "no engine supports Menezes-Qu-Vanstone, or combining two agreements"),
            new LeftOut(
                    List.of("CKM_XEDDSA", "CKM_X3DH_*", "CKM_X2RATCHET_*"),
                    "the Signal protocol, whose keys are in phones; no engine supports it"),
            new LeftOut(
                    List.of("CKM_HOTP*", "CKM_SECURID*", "CKM_ACTI*"),
                    "one-time passwords: a server can check those of RFC 4226 and RFC 6238 with CKM_SHA_1_HMAC"),
            new LeftOut(
                    List.of("CKM_KIP_*", "CKM_CMS_SIG", "CKM_KEY_WRAP_LYNKS", "CKM_KEY_WRAP_SET_OAEP"),
                    "protocols that programs no longer leave to a token"),
            new LeftOut(
                    List.of("CKM_RIPEMD160_RSA_PKCS"),
                    "nobody signs with this digest any more; CKM_RSA_PKCS can verify old signatures"),
            new LeftOut(
                    List.of(
                            "CKM_DSA_PROBABILISTIC_PARAMETER_GEN",
                            "CKM_DSA_SHAWE_TAYLOR_PARAMETER_GEN",
                            "CKM_DSA_FIPS_G_GEN"),
                    "FIPS 186-5 withdrew DSA; CKM_DSA_PARAMETER_GEN makes domain parameters"),
            new LeftOut(
                    List.of("CKM_X9_42_DH_PARAMETER_GEN"),
                    "use the groups of RFC 5114; nobody trusts a group they do not know"),
            new LeftOut(
                    List.of("CKM_AES_CFB1", "CKM_SALSA20_POLY1305"),
                    "no engine supports one-bit feedback, or Salsa20 with Poly1305"),
            new LeftOut(List.of("CKM_DES_OFB*", "CKM_DES_CFB*"), "programs that still have single DES use it with CBC"),
            new LeftOut(
                    List.of(
                            "CKM_SHA512_T",
                            "CKM_SHA512_T_HMAC",
                            "CKM_SHA512_T_HMAC_GENERAL",
                            "CKM_SHA512_T_KEY_DERIVATION",
                            "CKM_SHA512_T_KEY_GEN"),
                    "only t = 224 and t = 256 are in use, and they have their own mechanisms"),
            new LeftOut(
                    List.of("CKM_FERROHSM_DERIVED", "CKM_FERROHSM_CONVERGENT"),
                    "they only mark a [derived key](../use/vault.md#derived-keys), in its CKA_ALLOWED_MECHANISMS"),
            new LeftOut(List.of("CKM_NULL"), "it would return the key unprotected"),
            new LeftOut(List.of("CKM_SSL3_*", "CKM_WTLS_*"), "RFC 7568 forbids SSL 3.0, and WTLS has no users"),
            new LeftOut(
                    List.of("CKM_PBE_MD2_*", "CKM_PBE_MD5_*", "CKM_PBE_SHA1_CAST*", "CKM_PBE_SHA1_RC*"),
                    "for ciphers that are broken and not supported; use CKM_PKCS5_PBKD2"),
            new LeftOut(
                    List.of(
                            "CKM_BATON_*",
                            "CKM_BLOWFISH_*",
                            "CKM_CAST*",
                            "CKM_CDMF_*",
                            "CKM_FASTHASH",
                            "CKM_FORTEZZA_TIMESTAMP",
                            "CKM_GOST*",
                            "CKM_IDEA_*",
                            "CKM_JUNIPER_*",
                            "CKM_KEA_*",
                            "CKM_MD2*",
                            "CKM_RC2_*",
                            "CKM_RC4*",
                            "CKM_RC5_*",
                            "CKM_RIPEMD128*",
                            "CKM_SKIPJACK_*",
                            "CKM_TWOFISH_*"),
                    "broken, or unused by programs that FerroHSM supports"),
            new LeftOut(
                    List.of("CKM_PUB_KEY_FROM_PRIV_KEY"),
                    "derivation only makes secret keys; read the public key from CKA_PUBLIC_KEY_INFO of the"
                            + " private key"));

    /** Whether a mechanism is one of these. */
    boolean covers(String name) {
        return mechanisms.stream()
                .anyMatch(one ->
                        one.endsWith("*") ? name.startsWith(one.substring(0, one.length() - 1)) : name.equals(one));
    }
}
