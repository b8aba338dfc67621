// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Application;
import org.jspecify.annotations.Nullable;

/**
 * Backups that clients of a daemon have yet to read, one for each application. A backup is complete and on record before its
 * first byte leaves, and a slow reader holds no transaction open. The files are unlinked at once, so a crash leaves none.
 */
public final class StagedBackups {
    private static final int PART = 1 << 18;

    private final BackupService backups;
    private final Path folder;
    private final Map<Application, FileChannel> staged = new ConcurrentHashMap<>();

    /** Keeps the files on the volume of {@code folder}. */
    public StagedBackups(BackupService backups, Path folder) {
        this.backups = backups;
        this.folder = folder;
    }

    /** Makes a backup as {@link BackupService#create} does, and returns its length. */
    public long create(Application application) {
        try {
            FileChannel file = FileChannel.open(
                    Files.createTempFile(
                            Files.isDirectory(folder) ? folder : Files.createDirectories(folder), "backup", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            FileChannel unused = file;
            try {
                backups.write(application, file, (done, total) -> {});
                long length = file.position(0).size();
                unused = staged.put(application, file);
                return length;
            } finally {
                close(unused);
            }
        } catch (IOException | UncheckedIOException e) {
            throw Fault.DEVICE_MEMORY.because(
                    "the daemon cannot write a temporary copy of the backup in " + folder + " (" + e.getMessage()
                            + "): make room there",
                    e);
        }
    }

    /** The next part of the application's backup. At its end the part is empty, and the backup is discarded. */
    public byte[] read(Application application) {
        FileChannel file = staged.get(application);
        if (file == null) {
            throw Fault.OPERATION_NOT_INITIALIZED.because("no backup is waiting to be read");
        }
        try {
            ByteBuffer part = ByteBuffer.allocate(PART);
            if (file.read(part) < 0) {
                discard(application);
            }
            return Arrays.copyOf(part.array(), part.position());
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("the daemon cannot read its copy of the backup: " + e.getMessage(), e);
        }
    }

    /** Frees the space of the application's backup, if it has one. */
    public void discard(Application application) {
        close(staged.remove(application));
    }

    private static void close(@Nullable FileChannel file) {
        if (file == null) {
            return;
        }
        try {
            file.close();
        } catch (IOException e) {
            // The descriptor is released even so, and the content is no longer needed.
        }
    }
}
