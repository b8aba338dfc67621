// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.CertificateWording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Any user can hand in a certificate or a list, and the daemon reads it before it knows who has signed it. */
class RevocationFuzzTest {
    static List<Path> inputs() {
        return Corpus.of("crl");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void an_input_with_any_byte_changed_is_read_or_refused(Path file) throws IOException {
        byte[] input = Files.readAllBytes(file);
        fuzzerTestOneInput(input);
        Random random = new Random(70);
        for (int at = 0; at < input.length; at++) {
            byte[] changed = input.clone();
            changed[at] = (byte) random.nextInt();
            fuzzerTestOneInput(changed);
        }
    }

    @Test
    void deep_nesting_is_refused() {
        byte[] nested = HexFormat.of().parseHex("3080".repeat(200_000));
        assertEquals(
                Fault.DATA_INVALID,
                assertThrows(HsmException.class, () -> ListContent.read(nested)).fault());
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        for (Consumer<byte[]> reader : List.<Consumer<byte[]>>of(
                ListContent::read,
                ListContent::readUnsigned,
                CertificateFacts::read,
                ListIssuer::ofList,
                CertificateWording::full,
                CertificateWording::unsigned)) {
            try {
                reader.accept(input);
            } catch (HsmException e) {
                assertTrue(e.fault() == Fault.DATA_INVALID || e.fault() == Fault.DATA_LEN_RANGE, e::toString);
            }
        }
    }
}
