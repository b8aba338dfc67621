// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.jca.engine.AesWrapCipher;
import org.ferrohsm.jca.engine.BlockPadding;
import org.ferrohsm.jca.engine.CipherMode;
import org.ferrohsm.jca.engine.HashAlgorithm;
import org.ferrohsm.jca.engine.OpaqueCipher;
import org.ferrohsm.jca.engine.PaddedCipher;
import org.ferrohsm.jca.engine.RsaCipher;
import org.ferrohsm.jca.engine.RsaPadding;
import org.ferrohsm.jca.engine.SecretKeyCipher;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.key.RsaOpaqueKey;

/** The ciphers. */
final class CipherServices {
    private static final List<String> NO_ALIASES = List.of();

    private static final int[] AES_SIZES = {128, 192, 256};

    /** These have names for each size of the key as well, since their object identifiers tell it. */
    private static final Set<String> SIZED = Set.of(
            "AES/ECB/NoPadding",
            "AES/CBC/NoPadding",
            "AES/OFB/NoPadding",
            "AES/CFB/NoPadding",
            "AES/GCM/NoPadding",
            "AES/KW/NoPadding",
            "AES/KWP/NoPadding");

    private final List<ServiceRow> rows = new ArrayList<>();

    private CipherServices() {}

    static List<ServiceRow> rows() {
        CipherServices services = new CipherServices();
        services.secretKeys();
        services.wraps();
        services.rsa();
        return List.copyOf(services.rows);
    }

    private void secretKeys() {
        aes("AES/ECB/NoPadding", Ckm.CKM_AES_ECB, CipherMode.ECB);
        aes("AES/CBC/NoPadding", Ckm.CKM_AES_CBC, CipherMode.CBC);
        aes("AES/CBC/PKCS5Padding", Ckm.CKM_AES_CBC_PAD, CipherMode.CBC_PADDED);
        aes("AES/CBC/ISO10126Padding", Ckm.CKM_AES_CBC, () -> new PaddedCipher(CipherMode.CBC, BlockPadding.ISO10126));
        rows.add(ServiceRow.keyed(
                "Cipher",
                "AES/ECB/PKCS5Padding",
                List.of(Ckm.CKM_AES_ECB),
                List.of("AES", "2.16.840.1.101.3.4.1", "OID.2.16.840.1.101.3.4.1"),
                OpaqueSecretKey.class,
                source -> new PaddedCipher(CipherMode.ECB, BlockPadding.PKCS5)));
        aes("AES/CTR/NoPadding", Ckm.CKM_AES_CTR, CipherMode.CTR);
        aes("AES/CFB/NoPadding", Ckm.CKM_AES_CFB128, CipherMode.CFB);
        aes("AES/CFB8/NoPadding", Ckm.CKM_AES_CFB8, CipherMode.CFB8);
        aes("AES/OFB/NoPadding", Ckm.CKM_AES_OFB, CipherMode.OFB);
        aes("AES/CCM/NoPadding", Ckm.CKM_AES_CCM, CipherMode.CCM);
        aes("AES/GCM/NoPadding", Ckm.CKM_AES_GCM, CipherMode.GCM);
        rows.add(ServiceRow.keyed(
                "Cipher",
                "ChaCha20-Poly1305",
                List.of(Ckm.CKM_CHACHA20_POLY1305),
                NO_ALIASES,
                OpaqueSecretKey.class,
                source -> new SecretKeyCipher(CipherMode.CHACHA20_POLY1305)));
    }

    private void wraps() {
        aesWrap("AES/KW/NoPadding", Ckm.CKM_AES_KEY_WRAP);
        aesWrap("AES/KWP/NoPadding", Ckm.CKM_AES_KEY_WRAP_KWP);
    }

    private void rsa() {
        rsa("RSA/ECB/PKCS1Padding", Ckm.CKM_RSA_PKCS, RsaPadding.pkcs1(), List.of("RSA"));
        rsa("RSA/ECB/OAEPPadding", Ckm.CKM_RSA_PKCS_OAEP, RsaPadding.oaep(HashAlgorithm.SHA1), NO_ALIASES);
        for (HashAlgorithm hash : HashAlgorithm.values()) {
            String name = "RSA/ECB/OAEPWith" + hash.digestName() + "AndMGF1Padding";
            String shortName = "RSA/ECB/OAEPWith" + hash.shortName() + "AndMGF1Padding";
            rsa(name, Ckm.CKM_RSA_PKCS_OAEP, RsaPadding.oaep(hash), List.of(shortName));
        }
    }

    private void aes(String transformation, long mechanism, CipherMode mode) {
        aes(transformation, mechanism, () -> new SecretKeyCipher(mode));
    }

    private void aesWrap(String transformation, long mechanism) {
        aes(transformation, mechanism, () -> new AesWrapCipher(mechanism));
    }

    private void aes(String transformation, long mechanism, Supplier<OpaqueCipher> engine) {
        rows.add(ServiceRow.keyed(
                "Cipher",
                transformation,
                List.of(mechanism),
                NO_ALIASES,
                OpaqueSecretKey.class,
                source -> engine.get()));
        if (!SIZED.contains(transformation)) {
            return;
        }
        for (int bits : AES_SIZES) {
            rows.add(ServiceRow.keyed(
                    "Cipher",
                    transformation.replace("AES/", "AES_" + bits + "/"),
                    List.of(mechanism),
                    NO_ALIASES,
                    OpaqueSecretKey.class,
                    source -> engine.get().forKeysOf(bits)));
        }
    }

    private void rsa(String transformation, long mechanism, RsaPadding padding, List<String> aliases) {
        rows.add(ServiceRow.keyed(
                "Cipher",
                transformation,
                List.of(mechanism),
                aliases,
                RsaOpaqueKey.class,
                source -> new RsaCipher(padding, source)));
    }
}
