// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.Interrupts;
import org.ferrohsm.platform.PrivateFiles;

/** Memory in a file beside the database, which all processes map that use it: {@link org.ferrohsm.store.api.TokenStore#shared}. */
final class SharedMemory {
    private static final int BLOCK = 1 << 16;

    private SharedMemory() {}

    /** The memory called {@code name}; its file is made, with the database's permissions, if there is none of that size. */
    static ByteBuffer map(Path database, String name, int size) throws IOException {
        // This happens in the first call that needs the memory, and an interrupt ends no other wait in a store.
        return Interrupts.deferred(() -> {
            try {
                return mapOnce(database, name, size);
            } catch (ClosedByInterruptException e) {
                return map(database, name, size);
            }
        });
    }

    private static ByteBuffer mapOnce(Path database, String name, int size) throws IOException {
        Path file = database.resolveSibling(database.getFileName() + "-" + name);
        PrivateFiles.copyAccessIfInherited(database, file);
        long found = sizeOf(file);
        if (found != size) {
            create(database, file, size, found >= 0);
        }
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
            return channel.map(MapMode.READ_WRITE, 0, size).order(ByteOrder.nativeOrder());
        }
    }

    /** Returns a link's own size, so that the link is replaced and its target is never written. */
    private static long sizeOf(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS)
                    .size();
        } catch (NoSuchFileException e) {
            return -1;
        }
    }

    /** Written in full, so that a full volume is noticed here and not by a fault on a mapped page. */
    private static void create(Path database, Path file, int size, boolean replace) throws IOException {
        Path fresh = StoreFiles.createAside(file);
        try {
            try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
                ByteBuffer zeros = ByteBuffer.allocate(BLOCK);
                for (long written = 0; written < size; written = channel.position()) {
                    channel.write(zeros.clear().limit((int) Math.min(BLOCK, size - written)));
                }
            }
            PrivateFiles.copyAccess(database, fresh);
            // A file that another process has made in the meantime is in use, and must stay.
            if (replace) {
                Durable.moveOverMapped(fresh, file);
            } else {
                StoreFiles.publish(fresh, file);
            }
        } finally {
            Files.deleteIfExists(fresh);
        }
    }
}
