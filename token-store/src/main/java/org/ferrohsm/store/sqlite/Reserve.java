// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreException;

/**
 * The file {@code -reserve} beside a database, which only takes up space. It is given back a little at a time, because programs that
 * go on using keys take whatever is free. Nothing here fails: the write that lacks the space reports it.
 */
final class Reserve {
    private static final long SIZE = 48L << 20;

    /** A small volume gets a smaller reserve, rather than being filled by it. */
    private static final long LEFT_FREE = 16L << 20;

    /** Writers wait while the database is rebuilt, and its copy is in memory. */
    private static final long MOST_REBUILT = 128L << 20;

    private static final int BLOCK = 1 << 20;

    private final Database database;
    private final Path file;

    Reserve(Database database) {
        this.database = database;
        this.file = database.file().resolveSibling(database.file().getFileName() + "-reserve");
    }

    /** Creates the file, or brings it back to its size as far as there is room. */
    synchronized void fill() {
        try {
            long missing = Math.min(SIZE - size(), volume().getUsableSpace() - LEFT_FREE);
            if (missing < BLOCK) {
                return;
            }
            // Zeros would take no space on a file system that compresses.
            byte[] block = new byte[BLOCK];
            new SplittableRandom().nextBytes(block);
            try (OutputStream out = Channels.newOutputStream(Files.exists(file) ? open() : PrivateFiles.create(file))) {
                for (; missing >= BLOCK; missing -= BLOCK) {
                    out.write(block);
                }
            }
        } catch (IOException e) {
            // The next maintenance tries again.
        }
    }

    synchronized void use(ReserveUse use) {
        try {
            long size = size();
            long given = size == 0 ? 0 : Math.min(use.needs() - volume().getUsableSpace(), size - use.leaves());
            if (given > 0) {
                try (FileChannel channel = open()) {
                    channel.truncate(size - given).force(true);
                }
            }
        } catch (IOException e) {
            // See the class comment.
        }
    }

    /** On a volume that is nearly full, returns the pages of deleted rows to it, and fills the file again. Needs the writer's lock. */
    synchronized void reclaim() {
        try {
            FileStore volume = volume();
            if (volume.getUsableSpace() < Math.max(SIZE, volume.getTotalSpace() / 5)) {
                database.shrink(Math.min(MOST_REBUILT, volume.getUsableSpace() - BLOCK));
            }
        } catch (IOException | StoreException e) {
            // New rows reuse those pages anyway.
        }
        if (Files.exists(file)) {
            fill();
        }
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(file, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS);
    }

    private long size() throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private FileStore volume() throws IOException {
        return Files.getFileStore(database.file());
    }
}
