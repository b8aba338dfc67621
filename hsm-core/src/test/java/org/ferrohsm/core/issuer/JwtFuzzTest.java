// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Jwk;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** JWTs and claims, which reach the daemon straight from HTTP clients. */
class JwtFuzzTest {
    private static final Claims ISSUED =
            new Claims("https://issuer.test", "alice", "api", "web", new UUID(1, 2), 1000, 300);

    static List<Path> inputs() {
        return Corpus.of("jwt");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void no_input_crashes_the_parser_or_overrides_a_claim_of_the_issuer(Path input) throws IOException {
        fuzzerTestOneInput(Files.readAllBytes(input));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        for (String token : List.of(text, withPayload(input))) {
            CompactJwt.parse(token)
                    .ifPresent(jwt -> assertEquals(
                            token.substring(0, token.lastIndexOf('.')),
                            new String(jwt.signed(), StandardCharsets.US_ASCII)));
        }
        try {
            Map<String, Object> claims = CompactJwt.parse(withPayload(ISSUED.with(text)))
                    .orElseThrow()
                    .claims();
            assertEquals(
                    List.of("https://issuer.test", "alice", "api", 1300.0),
                    Stream.of("iss", "sub", "aud", "exp").map(claims::get).toList());
        } catch (HsmException e) {
            assertTrue(e.fault() == Fault.ARGUMENTS_BAD || e.fault() == Fault.DATA_LEN_RANGE, e.getMessage());
        }
    }

    /** A JWT with an empty header and no signature. */
    private static String withPayload(byte[] payload) {
        return "e30." + Jwk.base64(payload) + ".";
    }
}
