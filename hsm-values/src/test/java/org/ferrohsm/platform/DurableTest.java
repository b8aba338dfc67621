// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableTest {

    @TempDir
    Path folder;

    @Test
    void publishing_never_replaces() throws IOException {
        Path file = folder.resolve("file");
        Durable.publish(Files.writeString(folder.resolve("first"), "first"), file);
        Path second = Files.writeString(folder.resolve("second"), "second");

        assertThrows(FileAlreadyExistsException.class, () -> Durable.publish(second, file));
        assertEquals("first", Files.readString(file));
        assertFalse(Files.exists(folder.resolve("first")));
    }

    @Test
    void a_mapped_file_can_be_replaced_and_keeps_its_content_for_whoever_has_mapped_it() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "a");
        ByteBuffer mapped;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, 1);
        }

        Durable.moveOverMapped(Files.writeString(folder.resolve("fresh"), "b"), file);

        assertEquals("b", Files.readString(file));
        assertEquals('a', mapped.get(0));
    }

    @Test
    void a_locked_file_can_be_read() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.APPEND)) {
            Durable.lock(out);

            assertEquals("text", Files.readString(file));
        }
    }

    @Test
    void two_writers_can_replace_one_file() throws Exception {
        Path file = folder.resolve("file");
        Callable<String> writer = () -> {
            for (int i = 0; i < 20; i++) {
                Durable.replace(file, new byte[] {'x'});
            }
            return Files.readString(file);
        };
        FutureTask<String> other = new FutureTask<>(writer);
        new Thread(other).start();

        assertEquals("xx", writer.call() + other.get());
    }

    @Test
    void replacing_leaves_only_the_file() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");

        Durable.replace(file, new byte[] {'x'});

        assertEquals("x", Files.readString(file));
        assertEquals(1, Objects.requireNonNull(folder.toFile().list()).length);
    }
}
