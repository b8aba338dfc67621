// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.PrivateFiles;

/** A private temporary folder for downloaded backups. Closing it deletes the folder and its content. */
public final class ScratchFolder implements AutoCloseable {
    private final Path path;

    public ScratchFolder(Path parent) {
        try {
            this.path = PrivateFiles.createTempFolder(parent, "ferrohsm-restore-");
        } catch (IOException e) {
            throw cannotWrite(parent, e);
        }
    }

    static HsmException cannotWrite(Path path, IOException cause) {
        return DurableFiles.failure(
                path,
                Fault.ARGUMENTS_BAD.because("cannot keep a copy of the backup in " + path + " (" + cause + ")", cause));
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() {
        delete(path);
    }

    static void delete(Path path) {
        try (Stream<Path> files = Files.walk(path)) {
            files.sorted(Comparator.reverseOrder()).forEach(DurableFiles::discard);
        } catch (IOException | UncheckedIOException e) {
            // Leftover files are encrypted, and a failure to delete them must not hide the result of the restore.
        }
    }
}
