// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.openpgp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** gpg 2.2 wrote the seeds. The names of those that must be refused begin with "refused". */
class OpenPgpFuzzTest {
    static List<Path> inputs() {
        return Corpus.of("openpgp");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void only_a_certificate_whose_key_has_signed_each_user_id_and_subkey_is_read_and_damage_changes_none(Path input)
            throws IOException {
        byte[] seed = Files.readAllBytes(input);
        Optional<String> whole = read(seed);
        assertEquals(String.valueOf(input.getFileName()).startsWith("refused"), whole.isEmpty());

        Random random = new Random(49);
        for (int round = 0; round < 100; round++) {
            byte[] damaged = seed.clone();
            damaged[random.nextInt(seed.length)] = (byte) random.nextInt();
            read(damaged).filter(found -> whole.isPresent()).ifPresent(same -> assertEquals(whole, Optional.of(same)));
        }
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        read(input).ifPresent(found -> assertFalse(found.isEmpty()));
        HashState.decode(Sha2.SHA256, input).ifPresent(state -> assertArrayEquals(input, state.encode()));
    }

    private static Optional<String> read(byte[] input) {
        OpenPgpCertificate certificate;
        try {
            certificate = OpenPgpCertificate.read(input);
        } catch (HsmException e) {
            assertEquals(Fault.DATA_INVALID, e.fault());
            return Optional.empty();
        }
        assertArrayEquals(
                certificate.encoded(),
                OpenPgpCertificate.read(certificate.armored().getBytes(US_ASCII))
                        .encoded());
        return Optional.of(certificate.key().fingerprint() + certificate.userIds() + certificate.expires());
    }
}
