// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Explains failed writes of evidence, and removes what is left of temporary work. */
public final class DurableFiles {
    private static final long LITTLE_SPACE = 1 << 16;

    private DurableFiles() {}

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

    /** Deletes a folder with all that is in it. It follows no link. */
    public static void deleteTree(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                try {
                    Files.delete(file);
                } catch (AccessDeniedException e) {
                    // Windows does not delete read-only files, such as git's objects.
                    file.toFile().setWritable(true);
                    Files.delete(file);
                }
            }
        }
    }

    private static Path folderOf(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }
}
