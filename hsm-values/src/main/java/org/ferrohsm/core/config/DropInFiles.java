// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Printable;
import org.ferrohsm.platform.Durable;

/** Checks that no file of a drop-in's store leads to a file elsewhere, which root would then read or change for the folder's owner. */
record DropInFiles(DropInStore store) {
    /** Refuses links, special files and a rollback journal. A folder that does not exist yet passes. */
    void check() {
        try {
            check(store.folder());
        } catch (IOException | UncheckedIOException e) {
            throw Fault.GENERAL_ERROR.because(
                    "this user cannot read all of the drop-in's store " + store.folder()
                            + ": change its owner or permissions",
                    e);
        }
    }

    private void check(Path path) throws IOException {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
            if (found.isSymbolicLink() || (found.isRegularFile() && Durable.hasNameElsewhere(path))) {
                throw store.refusal("the link " + Printable.line(path.toString()), "Replace it with a copy");
            }
            // Our stores never have a rollback journal. SQLite would replay one, and it can name another file.
            if (found.isOther() || path.equals(store.folder().resolve(DropInStore.OLD_FILE + "-journal"))) {
                throw store.refusal("the file " + Printable.line(path.toString()), "Remove it");
            }
            // No other subfolder is read, and some are private to the user who has made them.
            if (found.isDirectory() && (path.equals(store.folder()) || path.startsWith(store.evidenceFolder()))) {
                for (Path file : list(path)) {
                    check(file);
                }
            }
        } catch (NoSuchFileException | AccessDeniedException e) {
            // Other processes create and delete files here all the time, and what this user cannot see leads nowhere.
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
