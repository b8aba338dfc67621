// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Tests of the algorithms that the HTTP service offers. Each throws DEVICE_ERROR with the algorithm's name. */
public final class EngineChecks {
    private EngineChecks() {}

    /** Known answers from FIPS 180-4, RFC 4231 (case 2) and the GCM specification (case 14), and a signature of each kind. */
    public static void all(Engines engines) {
        expect(
                "SHA-256",
                engines.digest("SHA-256").digest(ascii("abc")),
                "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
        try {
            Mac mac = engines.mac("HmacSHA384");
            mac.init(new SecretKeySpec(ascii("Jefe"), "HmacSHA384"));
            expect(
                    "HMAC",
                    mac.doFinal(ascii("what do ya want for nothing?")),
                    "af45d2e376484031617f78d2b58a6b1b9c7ef464f5a01b47e42ec3736322445e8e2240ca5e69e2c78b3239ecfab21649");
            Cipher gcm = engines.cipher("AES/GCM/NoPadding");
            gcm.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(new byte[32], "AES"),
                    new GCMParameterSpec(128, new byte[12]));
            expect(
                    "AES-GCM",
                    gcm.doFinal(new byte[16]),
                    "cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919");
        } catch (GeneralSecurityException e) {
            throw Fault.DEVICE_ERROR.because("HMAC or AES-GCM refused a test key: run `ferrohsm doctor`", e);
        }
        for (WebSignature algorithm : WebSignature.values()) {
            signAndVerify(engines, algorithm);
        }
    }

    /** A new key's signature must verify, and only for its own message. */
    public static void signAndVerify(Engines engines, WebSignature algorithm) {
        KeyPair pair = algorithm.generate(engines);
        byte[] key = pair.getPublic().getEncoded();
        byte[] signature = algorithm.sign(engines, pair.getPrivate(), ascii("a"));
        if (!algorithm.verifies(engines, key, ascii("a"), signature)
                || algorithm.verifies(engines, key, ascii("b"), signature)) {
            throw wrong(algorithm.name());
        }
    }

    private static void expect(String algorithm, byte[] result, String hex) {
        if (!HexFormat.of().formatHex(result).equals(hex)) {
            throw wrong(algorithm);
        }
    }

    private static HsmException wrong(String algorithm) {
        return Fault.DEVICE_ERROR.because(
                algorithm + " gave a wrong result: stop using this machine, and run `ferrohsm doctor`");
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
