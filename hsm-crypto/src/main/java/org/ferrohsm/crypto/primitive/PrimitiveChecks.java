// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.primitive;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;

/** Known answers of the algorithms that protect the store. */
public final class PrimitiveChecks {
    /** What has happened if {@link #beforeOpeningStore} throws DEVICE_ERROR. */
    public static final String WRONG_RESULT = "AES-GCM or HKDF gave a wrong result in a self-test";

    private static final HexFormat HEX = HexFormat.of();

    private PrimitiveChecks() {}

    /** Case 14 of the GCM specification, in both directions. */
    public static boolean aesGcm() {
        byte[] sealed = HEX.parseHex("cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919");
        RawKey key = new RawKey(new byte[32], "AES");
        GCMParameterSpec nonce = new GCMParameterSpec(128, new byte[12]);
        Cipher cipher = HostJce.aesGcm();
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, nonce);
            byte[] encrypted = cipher.doFinal(new byte[16]);
            cipher.init(Cipher.DECRYPT_MODE, key, nonce);
            return Arrays.equals(sealed, encrypted) && Arrays.equals(new byte[16], cipher.doFinal(sealed));
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** RFC 5869, case 1, which also tests HMAC and SHA-256. */
    public static boolean hkdf() {
        try (SecretBytes secret = SecretBytes.adopt(HEX.parseHex("0b".repeat(22)));
                SecretBytes expected = SecretBytes.adopt(HEX.parseHex(
                        "3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf34007208d5b887185865"));
                SecretBytes derived = Hkdf.derive(
                        secret, HEX.parseHex("000102030405060708090a0b0c"), HEX.parseHex("f0f1f2f3f4f5f6f7f8f9"), 42)) {
            return derived.matches(expected);
        }
    }

    /** The cheapest vector of the reference implementation. */
    public static boolean argon2id() {
        byte[] hash = new byte[32];
        Argon2id.untested(
                "password".getBytes(StandardCharsets.US_ASCII),
                "somesalt".getBytes(StandardCharsets.US_ASCII),
                new PinCost(256, 2, 1),
                hash);
        return Arrays.equals(HEX.parseHex("9dfeb910e80bad0311fee20f9c0e2b12c17987b4cac90c2ef54d5b3021c68bfe"), hash);
    }

    /** Throws DEVICE_ERROR if this Java would seal rows that no other could open. */
    public static void beforeOpeningStore() {
        if (!aesGcm() || !hkdf()) {
            throw Fault.DEVICE_ERROR.because(
                    WRONG_RESULT + ", so the store stays closed: check this machine and its Java");
        }
    }
}
