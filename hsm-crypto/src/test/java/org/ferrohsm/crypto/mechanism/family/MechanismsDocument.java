// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.crypto.engine.EnginePreference;
import org.ferrohsm.crypto.engine.EngineSource;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;

/** docs/reference/mechanisms.md, written from the table. */
final class MechanismsDocument {
    private static final Map<Long, String> CAPABILITIES = capabilities();

    private MechanismsDocument() {}

    private static Map<Long, String> capabilities() {
        Map<Long, String> names = new LinkedHashMap<>();
        names.put(Ckf.CKF_GENERATE, "generate");
        names.put(Ckf.CKF_GENERATE_KEY_PAIR, "generate pair");
        names.put(Ckf.CKF_SIGN, "sign");
        names.put(Ckf.CKF_VERIFY, "verify");
        names.put(Ckf.CKF_ENCRYPT, "encrypt");
        names.put(Ckf.CKF_DECRYPT, "decrypt");
        names.put(Ckf.CKF_DIGEST, "digest");
        names.put(Ckf.CKF_WRAP, "wrap");
        names.put(Ckf.CKF_UNWRAP, "unwrap");
        names.put(Ckf.CKF_DERIVE, "derive");
        names.put(Ckf.CKF_SIGN_RECOVER, "sign recover");
        names.put(Ckf.CKF_VERIFY_RECOVER, "verify recover");
        names.put(Ckf.CKF_ENCAPSULATE, "encapsulate");
        names.put(Ckf.CKF_DECAPSULATE, "decapsulate");
        names.put(Ckf.CKF_MESSAGE_ENCRYPT, "encrypt messages");
        names.put(Ckf.CKF_MESSAGE_DECRYPT, "decrypt messages");
        names.put(Ckf.CKF_MESSAGE_SIGN, "sign messages");
        names.put(Ckf.CKF_MESSAGE_VERIFY, "verify messages");
        return names;
    }

    static String render(MechanismTable table) {
        List<String> lines = new ArrayList<>();
        lines.add("# Mechanisms");
        lines.add("");
        lines.add("Key sizes are in the unit of `C_GetMechanismInfo`: bits for RSA, elliptic curves and");
        lines.add(
                "`CKM_GENERIC_SECRET_KEY_GEN`, bytes for everything else. The smallest keys need the [profile](profiles.md) `compat`.");
        lines.add("");
        lines.add("| mechanism | keys | sizes | can | parameters |");
        lines.add("|---|---|---|---|---|");
        for (long type : table.types()) {
            lines.add(row(table, table.require(type)));
        }
        lines.add("");
        lines.add("## Curves and groups");
        lines.add("");
        lines.add("CKA_EC_PARAMS names a curve by its object identifier or its name.");
        lines.add("");
        lines.add("| keys | curves |");
        lines.add("|---|---|");
        lines.add(
                "| CKK_EC | P-224, P-256, P-384, P-521, secp224k1, secp256k1, prime239v1 to v3, SM2's curve, and the Brainpool curves from 224 bits, also the twisted ones |");
        lines.add("| CKK_EC, only in `compat` | the smaller and the binary curves of SEC 2, ANSI X9.62 and RFC 5639 |");
        lines.add("| CKK_EC_EDWARDS | Ed25519 and Ed448; also X25519 and X448, as SoftHSM2 spells them |");
        lines.add("| CKK_EC_MONTGOMERY | X25519 and X448 |");
        lines.add("");
        lines.add(
                "From 768 bits, `CKM_DH_PKCS_PARAMETER_GEN` returns the published group of that size (RFC 2409, 3526 or 7919).");
        lines.add("");
        lines.add("## External mu");
        lines.add("");
        lines.add(
                "CKM_ML_DSA_EXTERNAL_MU_GEN (0x403b) and CKM_ML_DSA_EXTERNAL_MU (0x403c) follow the draft after PKCS#11 3.2,"
                        + " and have the numbers that its committee has allocated.");
        lines.add(
                "The first is a digest of 64 bytes, with the parameter `CK_MU_GEN_PARAMS {CK_OBJECT_HANDLE hKey; CK_BYTE_PTR pTR;"
                        + " CK_ULONG ulTRLen; CK_BYTE_PTR pctx; CK_ULONG ulctxLen;}`.");
        lines.add(
                "Give either half of the key pair in `hKey`, or the public key's SHAKE256 hash of 64 bytes in `pTR`.");
        lines.add("The second signs or verifies that digest, and takes no context. Its signature is one of CKM_ML_DSA,"
                + " but a key or a policy that lists mechanisms must list it too.");
        lines.add("");
        lines.add("## Mechanisms without a number of the specification");
        lines.add("");
        lines.add("SHAKE, KMAC and composite KEMs are in the draft after PKCS#11 3.2, which has not given"
                + " them numbers yet. Until it");
        lines.add("does, they have numbers from the range for vendors. Their parameters and attributes are"
                + " those of the draft.");
        lines.add("");
        lines.add("| name | number |");
        lines.add("|---|---|");
        for (Class<?> kind : List.of(Ckm.class, Ckk.class, Ckp.class)) {
            for (Field constant : kind.getFields()) {
                if (constant.getName().contains("_FERROHSM_")
                        && LeftOut.ALL.stream().noneMatch(each -> each.covers(constant.getName()))) {
                    lines.add("| " + constant.getName() + " | 0x"
                            + Long.toHexString(VectorNumbers.of(constant.getName())) + " |");
                }
            }
        }
        lines.add("");
        lines.add("CKM_FERROHSM_SHAKE128 returns 32 bytes and CKM_FERROHSM_SHAKE256 returns 64 (RFC 8702)."
                + " So does KMAC without its");
        lines.add("parameter `CK_KMAC_PARAMS {CK_OBJECT_HANDLE hKey; CK_ULONG ulMacLength; CK_VOID_PTR"
                + " pCustomizationString;");
        lines.add("CK_ULONG ulCustomizationStringLen;}`. Its `hKey` is ignored, because `C_SignInit`"
                + " already has the key.");
        lines.add("");
        lines.add("## Left out");
        lines.add("");
        lines.add("Raw RSA does not wrap keys: anyone who can try ciphertexts could read a wrapped key, or"
                + " change it. Of the composite KEMs");
        lines.add("in the draft after PKCS#11 3.2, only X-Wing is supported. Bouncy Castle offers the"
                + " others, and composite signatures, only to");
        lines.add("programs that register it as a provider.");
        lines.add("");
        lines.add("| mechanisms | why |");
        lines.add("|---|---|");
        for (LeftOut leftOut : LeftOut.ALL) {
            lines.add("| `" + String.join("`, `", leftOut.mechanisms()) + "` | " + leftOut.reason() + " |");
        }
        lines.add("");
        lines.add("## Engines");
        lines.add("");
        lines.add("This table shows which provider is used for an algorithm; the first matching row"
                + " decides. A provider that does");
        lines.add(
                "not load, or lacks the algorithm, is skipped. ML-KEM, ML-DSA and SLH-DSA run in `libferrohsm-pq.so` if it loads, and else in Bouncy Castle.");
        lines.add("");
        lines.add("| service | algorithm | order | why |");
        lines.add("|---|---|---|---|");
        for (EnginePreference preference : EnginePreference.ALL) {
            lines.add(row(preference));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String row(MechanismTable table, Mechanism mechanism) {
        String keys = mechanism.keyType() == Mechanism.ANY_KEY_TYPE
                ? ""
                : table.keyTypes().stream()
                        .filter(mechanism::takes)
                        .map(Ckk::name)
                        .collect(Collectors.joining(", "));
        String sizes = mechanism.maxKeySize() == 0
                ? ""
                : mechanism.minKeySize()
                        + (mechanism.minKeySize() == mechanism.maxKeySize() ? "" : " to " + mechanism.maxKeySize());
        String can = CAPABILITIES.entrySet().stream()
                .filter(capability -> (mechanism.flags() & capability.getKey()) != 0)
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(", "));
        String parameters = mechanism.parameters() == NoParameters.class
                ? "none"
                : mechanism.parameters().getSimpleName().replace("Parameters", "");
        return "| " + mechanism.name() + " | " + keys + " | " + sizes + " | " + can + " | " + parameters
                + (mechanism.parametersOptional() ? " (optional)" : "") + " |";
    }

    private static String library(EngineSource source) {
        return switch (source) {
            case ACCP -> "ACCP";
            case SUN, SUN_RSA_SIGN, SUN_EC, SUN_JCE -> "JDK";
            case BOUNCY_CASTLE -> "Bouncy Castle";
            case NATIVE_PQ -> "libferrohsm-pq.so";
        };
    }

    private static String row(EnginePreference preference) {
        String order = preference.order().stream()
                .map(MechanismsDocument::library)
                .distinct()
                .collect(Collectors.joining(", "));
        return "| " + preference.type().replace("*", "all others") + " | " + preference.prefix() + " | " + order + " | "
                + preference.reason() + " |";
    }
}
