// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.source.Corpus;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Test;

/** Any bytes as a PKCS#12 file. The seeds have the passphrase "seed" and few iterations; one has no MAC, and one has PBMAC1. */
class KeyStoreFuzzTest {
    @Test
    void a_file_is_read_or_refused_but_never_causes_an_internal_error() throws IOException {
        Corpus.check("pkcs12", KeyStoreFuzzTest::reads);
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        reads(input);
    }

    private static boolean reads(byte[] input) {
        try {
            return KeyStoreFile.read(
                            input, "input", () -> SecretBytes.adopt("seed".getBytes(StandardCharsets.US_ASCII)))
                    .stream()
                    .allMatch(entry -> entry.problem() == null);
        } catch (CliException refused) {
            return false;
        }
    }
}
