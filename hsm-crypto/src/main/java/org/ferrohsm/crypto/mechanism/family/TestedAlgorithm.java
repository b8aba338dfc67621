// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/** The algorithms that have a file in {@code known-answers}. Digests and HMACs are tested by {@code EngineChecks}. */
@SuppressWarnings("ImmutableEnumChecker")
enum TestedAlgorithm {
    AES_ECB("AES-ECB", "AES_ECB"),
    AES_CBC("AES-CBC", "AES_CBC"),
    AES_OFB("AES-OFB", "AES_OFB"),
    AES_CFB("AES-CFB", "AES_CFB"),
    AES_CTR("AES-CTR", "AES_CTR"),
    AES_CTS("AES-CTS", "AES_CTS"),
    AES_XTS("AES-XTS", "AES_XTS"),
    AES_GCM("AES-GCM", "AES_GCM"),
    AES_GMAC("AES-GMAC", "AES_GMAC"),
    AES_CCM("AES-CCM", "AES_CCM"),
    AES_CMAC("AES-CMAC", "AES_CMAC"),
    AES_CBC_MAC("AES-CBC-MAC", "AES_MAC"),
    AES_XCBC("AES-XCBC", "AES_XCBC"),
    AES_KW("AES-KW", "AES_KEY_WRAP"),
    DES3("3DES", "CKM_DES3_"),
    DES("DES", "CKM_DES_"),
    CAMELLIA("Camellia", "CAMELLIA"),
    ARIA("ARIA", "ARIA"),
    SEED("SEED", "SEED"),
    CHACHA20("ChaCha20", "CHACHA20"),
    CHACHA20_POLY1305("ChaCha20-Poly1305", "CHACHA20_POLY1305"),
    POLY1305("Poly1305", "CKM_POLY1305"),
    SALSA20("Salsa20", "SALSA20"),
    SHAKE("SHAKE", "SHAKE"),
    KMAC("KMAC", "KMAC"),
    HMAC_BLAKE2B("HMAC-BLAKE2b", "BLAKE2B"),
    HKDF("HKDF", "HKDF_D"),
    KBKDF("KBKDF", "SP800_108"),
    PBKDF2("PBKDF2", "PBKD2"),
    PKCS12_KDF("PKCS12-KDF", "CKM_PB"),
    TLS_PRF("TLS-PRF", "CKM_TLS"),
    IKE_PRF("IKE-PRF", "CKM_IKE"),
    RSA("RSA", "RSA_"),
    RSA_PSS("RSA-PSS", "PSS"),
    RSA_OAEP("RSA-OAEP", "OAEP", "RSA_AES"),
    ECDSA("ECDSA", "ECDSA"),
    ECDH("ECDH", "ECDH"),
    SECP256K1("secp256k1"),
    BRAINPOOL("Brainpool"),
    ED25519("Ed25519", "EDDSA"),
    ED448("Ed448"),
    X25519("X25519"),
    X448("X448"),
    DSA("DSA", "CKM_DSA"),
    DH("DH", "CKM_DH_", "X9_42_DH"),
    ML_DSA("ML-DSA", "ML_DSA"),
    ML_KEM("ML-KEM", "ML_KEM"),
    X_WING("X-Wing", "COMP_KEM"),
    SLH_DSA("SLH-DSA", "SLH_DSA"),
    HSS("HSS", "HSS"),
    XMSS("XMSS", "XMSS");

    private final String title;
    private final List<String> marks;

    /** A mechanism uses the algorithm if its name contains one of the {@code marks}. Without any, the key's curve decides. */
    TestedAlgorithm(String title, String... marks) {
        this.title = title;
        this.marks = List.of(marks);
    }

    String title() {
        return title;
    }

    String resource() {
        return "known-answers/" + title.toLowerCase(Locale.ROOT) + ".txt";
    }

    static List<TestedAlgorithm> usedBy(Mechanism mechanism) {
        String name = mechanism.name();
        List<TestedAlgorithm> used = new ArrayList<>();
        for (TestedAlgorithm algorithm : values()) {
            for (String mark : algorithm.marks) {
                if (name.contains(mark)) {
                    used.add(algorithm);
                }
            }
        }
        return used;
    }

    /** What computes on the key's curve, if the mechanism's own test does not reach that code. */
    static @Nullable TestedAlgorithm ofCurve(HsmObject key) {
        byte[] curve = key.attributes().bytes(Cka.CKA_EC_PARAMS);
        Optional<MontgomeryCurve> montgomery = MontgomeryCurve.of(key);
        if (montgomery.isPresent()) {
            return montgomery.get().width() == MontgomeryCurve.X448_CURVE.width() ? X448 : X25519;
        }
        if (key.keyType() == Ckk.CKK_EC_EDWARDS) {
            return EdwardsCurve.of(curve).equals(EdwardsCurve.ED448) ? ED448 : null;
        }
        Curve named = Curves.of(curve);
        String name = named.jcaName();
        if (name.equals("secp256k1")) {
            return SECP256K1;
        }
        return name.startsWith("brainpool") || !named.isUsual() ? BRAINPOOL : null;
    }
}
