// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any bytes as a token file, and as one of its commits. */
class TokenFileFuzzTest {
    private static final Path GOLDEN = Path.of("src/test/fuzz/tokenfile/token-file-v1.seed");
    private static final UUID TOKEN = new UUID(1, 2);

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        Path file = Files.write(Files.createTempFile("token", null), input);
        try (FileChannel channel = FileChannel.open(file)) {
            new TokenFile(channel).read(new TokenFile.Content(Snapshot.EMPTY, TokenFile.Frames.NONE));
        } catch (TokenFile.FormatException e) {
            assertNotNull(e.getMessage());
        } finally {
            Files.delete(file);
        }
        // The checksums would keep the fuzzer from the commits, so it gets the first one without them.
        int skipped = Math.min(36, input.length);
        Differences rows = new Differences(Snapshot.EMPTY);
        try {
            rows.apply(ByteBuffer.wrap(input, skipped, input.length - skipped));
        } catch (BufferUnderflowException e) {
            // What came before the fault must still make a snapshot.
        }
        Differences again = new Differences(Snapshot.EMPTY);
        again.apply(ByteBuffer.wrap(Differences.encode(Snapshot.EMPTY, rows.result(1))));
        assertEquals(rows.result(1).audit().size(), again.result(1).audit().size());
    }

    @Test
    void the_corpus_causes_no_internal_error() throws IOException {
        try (Stream<Path> seeds = Files.list(GOLDEN.resolveSibling(""))) {
            for (Path seed : seeds.toList()) {
                fuzzerTestOneInput(Files.readAllBytes(seed));
            }
        }
    }

    @Test
    void version_2_differs_from_the_golden_file_of_version_1_only_in_its_number(@TempDir Path folder)
            throws IOException {
        MemoryStore store = new MemoryStore();
        UUID object = new UUID(3, 4);
        List<Consumer<StoreWriter>> commits = List.of(
                tx -> {
                    tx.insertToken(new TokenRow(TOKEN, 7, new byte[] {1}));
                    tx.putEntry(TOKEN, "name", new byte[] {2});
                    tx.insertObject(new ObjectRow(
                            TOKEN, object, 1, true, new byte[] {3}, Map.of(IndexColumn.LABEL, new byte[] {4})));
                    tx.startAudit(new AuditRow(5, new byte[] {5}, new byte[] {6}));
                },
                tx -> tx.deleteToken(TOKEN));
        Path file = folder.resolve("written");
        FileStore.create(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            TokenFile.Frames frames = TokenFile.Frames.NONE;
            for (Consumer<StoreWriter> commit : commits) {
                Snapshot before = store.committed;
                store.write(tx -> {
                    commit.accept(tx);
                    return true;
                });
                frames = new TokenFile(channel).append(frames, Differences.encode(before, store.committed));
            }
        }
        ByteBuffer expected = ByteBuffer.wrap(Files.readAllBytes(GOLDEN));
        assertEquals(1, expected.getInt(8));
        CRC32C header = new CRC32C();
        header.update(new byte[4]);
        header.update(expected.putInt(8, 2).array(), 0, 28);
        assertArrayEquals(expected.putInt(28, (int) header.getValue()).array(), Files.readAllBytes(file));
    }
}
