// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.token.PinRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What approvers carry from machine to machine: requests, votes, dossiers and the approvers themselves. */
class ApprovalFuzzTest {
    private static final List<UnaryOperator<byte[]>> READERS = List.of(
            bytes -> Request.decode(bytes).encode(),
            bytes -> Vote.decode(bytes).encode(),
            bytes -> RequestRecord.decode(bytes).encode(),
            ApprovalFuzzTest::people);

    /** Approvers are read in every version, and written in the newest. The third byte has it. */
    private static byte[] people(byte[] bytes) {
        byte[] again = People.decode(bytes).encode();
        assertEquals(3, again[2]);
        again[2] = bytes[2];
        return again;
    }

    static List<Path> inputs() {
        return Corpus.of("approval");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void bytes_are_refused_or_written_the_same_way_again(Path input) throws IOException {
        fuzzerTestOneInput(Files.readAllBytes(input));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        for (UnaryOperator<byte[]> reader : READERS) {
            try {
                assertArrayEquals(input, reader.apply(input));
            } catch (CborException e) {
                assertNotNull(e.getMessage());
            }
        }
        try {
            PinRequest request = PinRequest.parse(new String(input, StandardCharsets.ISO_8859_1));
            assertEquals(request, PinRequest.parse(request.text()));
        } catch (HsmException e) {
            assertEquals(Fault.ARGUMENTS_BAD, e.fault());
        }
    }
}
