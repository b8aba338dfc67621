// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An input is read as a file from a place and, since no fuzzer gets past the seal, also as the rows inside one. */
public class IncrementFuzzTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final RootKey ROOT = RootKey.generate(RANDOM);
    private static final Increment.Header HEADER =
            new Increment.Header(new UUID(0, 1), new UUID(0, 2), 1, new byte[32], 0, 7, 9, 1);

    static List<Path> inputs() {
        return Corpus.of("increment");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void damaged_copies_of_an_input_are_read_or_refused(Path file) throws IOException {
        byte[] input = Files.readAllBytes(file);
        fuzzerTestOneInput(input);
        Random random = new Random(66);
        for (int round = 0; round < 200; round++) {
            byte[] damaged = input.clone();
            damaged[random.nextInt(input.length)] = (byte) random.nextInt();
            fuzzerTestOneInput(damaged);
        }
    }

    @Test
    void every_changed_byte_and_every_cut_of_a_file_is_refused() throws IOException {
        Optional<Increment> seed = rows(Files.readAllBytes(Path.of("src/test/fuzz/increment/rows.seed")));
        assertTrue(seed.isPresent());
        byte[] file = seed.get().seal(ROOT, RANDOM);
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            assertRefused(changed);
            assertRefused(Arrays.copyOf(file, at));
        }
        assertRefused(Arrays.copyOf(file, file.length + 1));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        assertRefused(input);
        rows(input).ifPresent(read -> {
            Increment again = Increment.open(read.seal(ROOT, RANDOM), "input", ROOT);
            assertEquals(read.changes().size(), again.changes().size());
            assertEquals(read.checkpoint(), again.checkpoint());
            assertArrayEquals(read.head(), again.head());
        });
    }

    private static void assertRefused(byte[] file) {
        assertFault(Fault.DATA_INVALID, () -> Increment.open(file, "input", ROOT), "the increment input");
    }

    private static Optional<Increment> rows(byte[] plain) {
        try {
            return Optional.of(Increment.parse(HEADER, plain, "input"));
        } catch (HsmException e) {
            assertEquals(Fault.DATA_INVALID, e.fault());
            return Optional.empty();
        }
    }
}
