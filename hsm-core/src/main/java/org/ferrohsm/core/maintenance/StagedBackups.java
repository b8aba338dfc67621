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
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * Backups that clients of a daemon have yet to read, one for each reader. A backup is complete and on record before its
 * first byte leaves, and a slow reader holds no transaction open. The files are unlinked at once, so a crash leaves none.
 */
public final class StagedBackups {
    private static final int PART = 1 << 18;

    /** An application, and the client of the HTTP service for which it reads; empty if it reads for itself. */
    public record Reader(Application application, String client) {}

    private record Staged(UUID id, FileChannel file) {}

    private final BackupService backups;
    private final Supplier<Path> staging;
    private final Map<Reader, Staged> staged = new ConcurrentHashMap<>();

    /** Keeps the files on the volume of the folder that {@code staging} names at the time. */
    public StagedBackups(BackupService backups, Supplier<Path> staging) {
        this.backups = backups;
        this.staging = staging;
    }

    /** Makes a backup as {@link BackupService#create} does, and returns its length. */
    public long create(Application application) {
        return create(new Reader(application, ""), Gate.requester(application)).length();
    }

    /** The same for any reader. */
    public StoreOperations.StagedBackup create(Reader reader, Requester requester) {
        Path folder = staging.get();
        try {
            FileChannel file = FileChannel.open(
                    PrivateFiles.createTempFile(
                            Files.isDirectory(folder) ? folder : Files.createDirectories(folder), "backup"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            FileChannel unused = file;
            try {
                backups.write(requester, file, (done, total) -> {});
                long length = file.position(0).size();
                Staged made = new Staged(UUID.randomUUID(), file);
                Staged replaced = staged.put(reader, made);
                unused = replaced == null ? null : replaced.file;
                return new StoreOperations.StagedBackup(made.id, length);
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
        Reader reader = new Reader(application, "");
        Staged backup = staged.get(reader);
        if (backup == null) {
            throw Fault.OPERATION_NOT_INITIALIZED.because("no backup is waiting to be read");
        }
        return read(reader, backup.id);
    }

    /** The same for any reader, which may have several calls at once. */
    public byte[] read(Reader reader, UUID id) {
        Staged backup = staged.get(reader);
        if (backup == null || !backup.id.equals(id)) {
            throw Fault.OPERATION_ACTIVE.because("a newer backup for the same client has replaced this one");
        }
        try {
            ByteBuffer part = ByteBuffer.allocate(PART);
            if (backup.file.read(part) < 0) {
                discard(reader, backup);
            }
            return Arrays.copyOf(part.array(), part.position());
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("the daemon cannot read its copy of the backup: " + e.getMessage(), e);
        }
    }

    /** Frees the space of the application's backups. */
    public void discard(Application application) {
        discardIf(application, backup -> true);
    }

    /** The same for one of them. */
    public void discard(Application application, UUID id) {
        discardIf(application, backup -> backup.id.equals(id));
    }

    private void discardIf(Application application, Predicate<Staged> unwanted) {
        staged.forEach((reader, backup) -> {
            if (reader.application.equals(application) && unwanted.test(backup)) {
                discard(reader, backup);
            }
        });
    }

    private void discard(Reader reader, Staged backup) {
        staged.remove(reader, backup);
        close(backup.file);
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
