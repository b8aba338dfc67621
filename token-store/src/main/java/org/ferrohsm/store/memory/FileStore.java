// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.ferrohsm.platform.Interrupts;
import org.ferrohsm.platform.OpenFolder;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * A store in one {@link TokenFile}, for the drop-in for SoftHSM2 (ADR 114). It follows no link and makes no other file, and its file is
 * complete after every commit. Any number of processes can use it.
 */
public final class FileStore extends SnapshotStore {
    public static final String SCHEME = "tokenfile:";
    public static final int VERSION = 2;

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    @FunctionalInterface
    private interface Visit {
        void run(TokenFile file) throws IOException;
    }

    private final Path path;
    private final String name;
    private final OpenFolder folder;
    /** The writer's lock guards this and {@link #hasRemnants}. */
    private TokenFile.Frames frames = TokenFile.Frames.NONE;

    private boolean hasRemnants;
    /** The file as it was when {@link #committed} had all of it. */
    private volatile OpenFolder.@Nullable Version seen;

    private FileStore(Path path, OpenFolder folder) {
        this.path = path;
        this.name = String.valueOf(path.getFileName());
        this.folder = folder;
    }

    /** Opens a file that exists. If this user cannot write to it or to its folder, the result is a {@link ReadOnlyCopy}. */
    public static TokenStore open(Path file) {
        Path path = file.toAbsolutePath();
        FileStore store;
        try {
            store = new FileStore(path, OpenFolder.open(Objects.requireNonNullElse(path.getParent(), path)));
        } catch (IOException e) {
            throw failure(path, e);
        }
        boolean stays = false;
        try {
            Snapshot rows = store.newest();
            stays = Files.isWritable(path) && Files.isWritable(path.resolveSibling(""));
            return stays ? store : new ReadOnlyCopy(store.location(), rows);
        } finally {
            if (!stays) {
                store.close();
            }
        }
    }

    /** Creates a file without rows, in a folder that only this user can write to. */
    public static void create(Path file) throws IOException {
        FileChannel created = PrivateFiles.create(file);
        try (created) {
            new TokenFile(created).begin();
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    @Override
    Snapshot newest() {
        // It asks again instead of waiting for the lock: a writer reads the news too, and may then need something that
        // this thread holds.
        while (!writerLock.isHeldByCurrentThread() && hasNews()) {
            if (writerLock.tryLock()) {
                try {
                    visit(false, file -> {});
                    break;
                } finally {
                    writerLock.unlock();
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return committed;
    }

    private boolean hasNews() {
        refuseIfClosed();
        try {
            return !folder.version(name).equals(seen);
        } catch (IOException e) {
            throw failure(path, e);
        }
    }

    @Override
    void commit(Function<Snapshot, Commit> change) {
        visit(true, file -> {
            Commit commit = change.apply(committed);
            if (commit.snapshot().revision() == committed.revision()) {
                return;
            }
            frames = append(file, Differences.encode(committed, commit.snapshot()));
            committed = commit.snapshot();
            hasRemnants |= commit.erasesSecret();
        });
        if (frames.areWasteful()) {
            compact();
        }
    }

    private TokenFile.Frames append(TokenFile file, byte[] commit) {
        if (frames.end() + commit.length > TokenFile.MOST_BYTES) {
            throw new StoreException(
                    Kind.FULL, "The token file " + path + " cannot exceed 1 GiB: make a new token", null);
        }
        try {
            return file.append(frames, commit);
        } catch (IOException e) {
            boolean isFull = path.toFile().getUsableSpace() < commit.length;
            throw new StoreException(
                    isFull ? Kind.FULL : Kind.IN_DOUBT,
                    "Cannot write to " + path + " (" + e + "): check the space on its volume",
                    e);
        }
    }

    /** A failure loses nothing, and the next commit tries again. */
    private void compact() {
        try {
            visit(true, file -> frames = file.compact(new TokenFile.Content(committed, frames)));
            hasRemnants = false;
        } catch (StoreException e) {
            seen = null;
        }
    }

    @Override
    public void discardOldRows() {
        writerLock.lock();
        try {
            if (hasRemnants) {
                compact();
            }
        } finally {
            writerLock.unlock();
        }
    }

    /** Locks the file, reads what is new, and runs {@code work}. */
    private void visit(boolean writes, Visit work) {
        long began = System.nanoTime();
        try {
            while (!Interrupts.deferred(() -> tryVisit(writes, work))) {
                if (System.nanoTime() - began > PATIENCE.toNanos()) {
                    throw new StoreException(Kind.BUSY, "Another process keeps " + path + " locked: end it", null);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException e) {
            throw failure(path, e);
        }
    }

    private boolean tryVisit(boolean writes, Visit work) throws IOException {
        synchronized (folder.monitor(name)) {
            try (FileChannel channel = folder.open(name, writes)) {
                if (channel.tryLock(0, Long.MAX_VALUE, !writes) == null) {
                    return false;
                }
                TokenFile file = new TokenFile(channel);
                OpenFolder.Version before = folder.version(name);
                TokenFile.Content content = file.read(new TokenFile.Content(committed, frames));
                frames = content.frames();
                committed = content.rows();
                seen = before;
                work.run(file);
                return true;
            }
        }
    }

    private static StoreException failure(Path path, IOException cause) {
        String restore = "restore a backup with --store softhsm2:SUBFOLDER/ferrohsm.token";
        if (cause instanceof TokenFile.FormatException) {
            return new StoreException(
                    Kind.DAMAGED,
                    path + " " + cause.getMessage() + ": put back a copy, or remove the file and " + restore,
                    cause);
        }
        return new StoreException(
                Kind.INACCESSIBLE,
                cause instanceof NoSuchFileException
                        ? "The token file " + path + " is missing: put back a copy, or " + restore
                        : "Cannot use " + path + " (" + cause
                                + "): check its owner and permissions, and that it is no link",
                cause);
    }

    @Override
    public String location() {
        return SCHEME + path;
    }

    @Override
    void finish() {
        try {
            discardOldRows();
        } finally {
            folder.close();
        }
    }
}
