// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Writes evidence so that it survives a power failure. */
public final class DurableFiles {
    private static final long LITTLE_SPACE = 1 << 16;

    private DurableFiles() {}

    /** Flushes a file or folder to the disk, and the entry for it in its own folder. */
    public static void sync(Path path) throws IOException {
        force(path);
        // A drop folder can be writable without being readable, and then cannot be flushed.
        if (Files.isReadable(folderOf(path))) {
            force(folderOf(path));
        }
    }

    /** Replaces a file atomically. A link in its place is replaced, never followed. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path part = file.resolveSibling("." + UUID.randomUUID() + ".part");
        try {
            try (FileChannel channel =
                    FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(channel).write(content);
                channel.force(true);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            force(folderOf(file));
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Creates a file that does not exist yet, for its owner alone. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Whether a file's disk is full. An IOException says so only in the system's language. Ask before removing a partial file. */
    public static boolean isDiskFull(Path file) {
        try {
            return Files.getFileStore(folderOf(file)).getUsableSpace() < LITTLE_SPACE;
        } catch (IOException e) {
            return false;
        }
    }

    /** What a failure to write a file means: a full disk, or else {@code otherwise}. */
    public static HsmException failure(Path file, HsmException otherwise) {
        return isDiskFull(file)
                ? Fault.DEVICE_MEMORY.because("the disk of " + file + " is full: make room, and try again", otherwise)
                : otherwise;
    }

    /** Removes what a failed write has left, without hiding that failure behind another one. */
    public static void discard(Path file) {
        file.toFile().delete();
    }

    private static Path folderOf(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
