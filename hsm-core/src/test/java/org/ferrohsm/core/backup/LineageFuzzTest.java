// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.seal.FixedRoot;
import org.ferrohsm.core.seal.RootKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restore reads what a lineage claims before it has a key, so whoever writes to a place chooses that input. */
public class LineageFuzzTest {
    private static final Path GOLDEN = Path.of("src/test/fuzz/lineage/lineage-v1.seed");
    private static final RootKey OTHER = RootKey.generate(new SecureRandom());

    static List<Path> inputs() {
        return Corpus.of("lineage");
    }

    @Test
    void version_1_is_written_and_read_as_in_the_golden_file() throws IOException {
        Lineage lineage = new Lineage(
                "log/third",
                "node",
                1000,
                point(9),
                point(8).bytes(),
                Optional.of(new RestoredFrom(new UUID(0, 2), point(7), 500, 8)),
                List.of(
                        new ChainEnd("log/first", 3, point(5), ChainEnd.Kind.OWN),
                        new ChainEnd("log/second", 4, point(6), ChainEnd.Kind.OTHER)));
        byte[] golden = Files.readAllBytes(GOLDEN);
        assertArrayEquals(golden, lineage.seal(FixedRoot.KEY));
        assertArrayEquals(
                golden, Lineage.open(golden, FixedRoot.KEY).orElseThrow().seal(FixedRoot.KEY));
    }

    private static LogPoint point(int digit) {
        return new LogPoint(digit, ("0" + digit).repeat(32));
    }

    @Test
    void every_changed_byte_and_every_cut_of_a_file_is_refused() throws IOException {
        byte[] file = Files.readAllBytes(GOLDEN);
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            assertEquals(Optional.empty(), Lineage.open(changed, FixedRoot.KEY));
            assertEquals(Optional.empty(), Lineage.open(Arrays.copyOf(file, at), FixedRoot.KEY));
            assertEquals(Optional.empty(), Lineage.claimedBy(Arrays.copyOf(file, at)));
        }
        assertEquals(Optional.empty(), Lineage.claimedBy(Arrays.copyOf(file, file.length + 1)));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void damaged_copies_of_an_input_are_read_or_refused(Path file) throws IOException {
        byte[] input = Files.readAllBytes(file);
        fuzzerTestOneInput(input);
        Random random = new Random(1);
        for (int at = 0; at < input.length; at++) {
            byte[] damaged = input.clone();
            damaged[at] = (byte) random.nextInt();
            fuzzerTestOneInput(damaged);
        }
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        assertEquals(Optional.empty(), Lineage.open(input, OTHER));
        Lineage.claimedBy(input).ifPresent(read -> {
            Lineage again =
                    Lineage.open(read.seal(FixedRoot.KEY), FixedRoot.KEY).orElseThrow();
            assertEquals(read.head(), again.head());
            assertEquals(read.origin(), again.origin());
            assertEquals(read.earlier(), again.earlier());
        });
    }
}
