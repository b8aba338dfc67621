// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.openpgp.Sha2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Programs and jars that are refused with their cause. */
class BadArtifactsTest {
    // These are offsets in the seed "program-uefi". Its second section comes first in the file.
    private static final int SIZE_OF_HEADERS = 0x94;
    private static final int SUBSYSTEM = 0x9c;
    private static final int SECOND_SIZE = 0x180;

    @TempDir
    Path folder;

    @Test
    void a_jar_whose_comment_cannot_be_copied_is_refused_before_the_votes() throws IOException {
        byte[] jar = seed("jar");
        jar[jar.length - 1] = (byte) 0xe9;

        assertRefused(() -> read(jar), "a comment that is not in UTF-8");
    }

    /** With a gap, sbverify accepts the signature for a program whose section has what this one has in the gap. */
    @Test
    void a_uefi_program_whose_sections_leave_a_gap_or_overlap_is_refused() throws IOException {
        read(seed("program-uefi"));
        for (int[] change : new int[][] {{SIZE_OF_HEADERS, 0x1f0}, {SECOND_SIZE, 0x10}, {SECOND_SIZE, 0x30}}) {
            ByteBuffer program = ByteBuffer.wrap(seed("program-uefi")).order(ByteOrder.LITTLE_ENDIAN);
            program.putInt(change[0], change[1]);
            assertRefused(() -> read(program.array()), "a gap or an overlap");

            // Windows hashes the file from its start to its end, and packers write such programs.
            read(program.putShort(SUBSYSTEM, (short) 3).array());
        }
    }

    @Test
    void a_signature_without_content_gets_no_timestamp() throws IOException {
        byte[] onlyType = HexFormat.of().parseHex("300b06092a864886f70d010702");
        Path jar = Files.write(folder.resolve("file"), ArtifactFuzzTest.jar("META-INF/FERROHSM.RSA", onlyType));

        assertRefused(
                () -> new TimestampAuthority("http://127.0.0.1:1", Proxies.NONE).stamp(jar),
                "has no signature that can be read");
    }

    private EmbeddedFormat.Unsigned read(byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("file"), content);
        return EmbeddedFormat.of(file).orElseThrow().read(file, Sha2.SHA256);
    }

    private static byte[] seed(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/fuzz/artifact", name + ".seed"));
    }

    private static void assertRefused(Executable call, String cause) {
        CliException refusal = assertThrows(CliException.class, call);
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::toString);
    }
}
