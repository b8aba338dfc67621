// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.wycheproof;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Which vectors are not about the provider, by what docs/reference/mechanisms.md and docs/reference/java-provider.md say is left out. */
final class Scope {
    private static final int SMALLEST_MODULUS = 2048;

    private static final Set<String> SECRET_KEY_ALGORITHMS =
            Set.of("AES-GCM", "AES-CCM", "CHACHA20-POLY1305", "AES-CBC-PKCS5", "AES-KWP", "AES-WRAP", "AES-CMAC");

    private static final Pattern SECRET_KEY_SCHEMA = Pattern.compile("(aead|ind_cpa|mac|keywrap)_test_schema_v1.json");
    private static final Pattern HMAC = Pattern.compile("HMACSHA.*");
    private static final Pattern OTHER_CURVE = Pattern.compile("sect.*|secp1(60|92).*|secp224k1");

    /** Of other schemes than the JCA's, or a test of arithmetic rather than of keys. */
    private static final Pattern OTHER_SCHEMA =
            Pattern.compile("(bls|c2sp|daead|ec_curve|ecdsa_bitcoin|fpe|json|mac_with_iv|primality).*");

    private Scope() {}

    /** Why the vectors of a group are left out; empty if they are not. */
    static Optional<String> leftOut(JsonNode root, JsonNode group) {
        String schema = root.path("schema").asText();
        String algorithm = root.path("algorithm").asText();
        if (OTHER_SCHEMA.matcher(schema).matches()
                || (SECRET_KEY_SCHEMA.matcher(schema).matches()
                        && !SECRET_KEY_ALGORITHMS.contains(algorithm)
                        && !HMAC.matcher(algorithm).matches())) {
            return Optional.of("algorithms without a name in the JCA or a mechanism in PKCS#11");
        }
        if (group.path("sha").asText().startsWith("SHAKE")) {
            return Optional.of("signatures over SHAKE");
        }
        String curve =
                group.path("curve").asText(group.path("publicKey").path("curve").asText());
        if (OTHER_CURVE.matcher(curve).matches()) {
            return Optional.of("curves over binary fields, under 224 bits, or secp224k1");
        }
        if (schema.startsWith("rsa") && group.path("keySize").asInt(SMALLEST_MODULUS) < SMALLEST_MODULUS) {
            return Optional.of("RSA keys under 2048 bits");
        }
        return Optional.empty();
    }
}
