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
import java.time.Instant;
import java.util.stream.Stream;

/** The lock files that git leaves in a repository if it is killed. It never removes them, and refuses to commit while they are there. */
final class GitLocks {
    /** A younger lock may be that of a person's command, or of a git that has outlived its node. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(30);

    private GitLocks() {}

    /** Removes the old locks of the index and the references. The caller must keep other nodes from running git meanwhile. */
    static void removeStale(Path gitFolder) throws IOException {
        removeStale(gitFolder, 1);
        removeStale(gitFolder.resolve("refs"), Integer.MAX_VALUE);
    }

    private static void removeStale(Path folder, int depth) throws IOException {
        try (Stream<Path> locks = Files.find(folder, depth, GitLocks::isStale)) {
            for (Path lock : locks.toList()) {
                Files.deleteIfExists(lock);
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            // A linked working tree may have no references of its own, and a running git removes files.
            // If a lock stays, git names it.
        }
    }

    /** A clock is often wrong after a power cut, so a lock from the future is stale too. */
    private static boolean isStale(Path file, BasicFileAttributes attributes) {
        Duration age = Duration.between(attributes.lastModifiedTime().toInstant(), Instant.now());
        return attributes.isRegularFile()
                && file.toString().endsWith(".lock")
                && age.abs().compareTo(STALE_AFTER) > 0;
    }
}
