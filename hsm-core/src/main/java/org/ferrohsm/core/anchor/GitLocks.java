// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.stream.Stream;
import org.ferrohsm.platform.PrivateFiles;

/** The lock files that git leaves in a repository if it is killed. It never removes them, and refuses to commit while they are there. */
final class GitLocks {
    /** A younger lock may be that of a person's command, or of a git that has outlived its node. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(30);

    private GitLocks() {}

    /** Removes the old locks of the index and the references. The caller must keep other nodes from running git meanwhile. */
    static void removeStale(Path gitFolder) throws IOException {
        removeStale(gitFolder, gitFolder, 1);
        removeStale(gitFolder, gitFolder.resolve("refs"), Integer.MAX_VALUE);
    }

    private static void removeStale(Path gitFolder, Path folder, int depth) throws IOException {
        try (Stream<Path> locks = Files.find(folder, depth, GitLocks::isLock)) {
            for (Path lock : locks.toList()) {
                if (isStale(lock, gitFolder)) {
                    Files.deleteIfExists(lock);
                }
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            // A linked working tree may have no references of its own, and a running git removes files.
            // If a lock stays, git names it.
        }
    }

    private static boolean isLock(Path file, BasicFileAttributes attributes) {
        return attributes.isRegularFile() && file.toString().endsWith(".lock");
    }

    /** Compares a lock with a new file, since the file system's clock has dated it. After a power cut, a lock can be from the future. */
    private static boolean isStale(Path lock, Path gitFolder) throws IOException {
        Path fresh = PrivateFiles.createTempFile(gitFolder, "ferrohsm-now");
        try {
            Duration age = Duration.between(
                    Files.getLastModifiedTime(lock).toInstant(),
                    Files.getLastModifiedTime(fresh).toInstant());
            return age.abs().compareTo(STALE_AFTER) > 0;
        } finally {
            Files.delete(fresh);
        }
    }
}
