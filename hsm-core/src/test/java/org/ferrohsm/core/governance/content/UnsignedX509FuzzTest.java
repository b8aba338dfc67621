// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.ferrohsm.core.fault.Corpus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The seeds are the signed parts of a certificate, a revocation list and a request. */
class UnsignedX509FuzzTest {
    static List<Path> inputs() {
        return Corpus.of("unsigned");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void whatever_the_token_reads_as_a_certificate_or_a_list_is_no_ordinary_file_for_approvers(Path input)
            throws IOException {
        byte[] seed = Files.readAllBytes(input);
        assertEquals(
                !input.endsWith("request-of-another-key"),
                UnsignedX509.read(seed, new byte[0]).isPresent());

        Random random = new Random(83);
        for (int round = 0; round < 300; round++) {
            byte[] damaged = seed.clone();
            damaged[random.nextInt(seed.length)] = (byte) random.nextInt();
            fuzzerTestOneInput(damaged);
        }
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        boolean resembles = UnsignedX509.resembles(input, input.length);
        assertTrue(resembles || UnsignedX509.read(input, new byte[0]).isEmpty());
    }
}
