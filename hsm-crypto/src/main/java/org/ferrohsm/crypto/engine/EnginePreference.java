// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.util.List;

/**
 * Which source is asked first for an algorithm, as data. The first row that fits decides.
 *
 * @param type JCA service type, or * for all
 * @param prefix how the algorithm's name begins; empty for all
 * @param order sources, best first
 * @param reason the measurement or fact behind the row (JDK 17, x86-64 with SHA-NI and AVX2)
 */
public record EnginePreference(String type, String prefix, List<EngineSource> order, String reason) {
    /** All rows. */
    public static final List<EnginePreference> ALL = List.of(
            new EnginePreference(
                    "MessageDigest",
                    "",
                    EngineSource.JDK_FIRST,
                    "the JDK's intrinsics save a JNI call, which matters for short inputs"),
            new EnginePreference("Mac", "Hmac", EngineSource.JDK_FIRST, "for the same reason"),
            new EnginePreference(
                    "Cipher",
                    "AES/GCM",
                    EngineSource.NATIVE_FIRST,
                    "faster, above all for long inputs and before the JIT has warmed up"),
            new EnginePreference(
                    "Cipher",
                    "AES/",
                    EngineSource.JDK_FIRST,
                    "the only one with CTR and ECB. CBC is a little slower for encryption, and faster for decryption"),
            new EnginePreference(
                    "Signature",
                    "EdDSA",
                    EngineSource.JDK_FIRST,
                    "signatures with a context or a prehash, which only the JDK supports"),
            new EnginePreference(
                    "KeyPairGenerator",
                    "1.2.840.113549.1.1.1",
                    EngineSource.JDK_FIRST,
                    "RSA with a size that is not a multiple of 128 bits, which AWS-LC would round"),
            new EnginePreference(
                    "*",
                    "",
                    EngineSource.NATIVE_FIRST,
                    "faster than the JDK for RSA, and many times faster for P-256 and Ed25519"));

    static List<EngineSource> order(String type, String algorithm) {
        for (EnginePreference row : ALL) {
            if ((row.type.equals("*") || row.type.equals(type)) && algorithm.startsWith(row.prefix)) {
                return row.order;
            }
        }
        throw new AssertionError("the last row fits everything");
    }
}
