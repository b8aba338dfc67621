// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keeper;

import static org.ferrohsm.interop.walk.Node.unchecked;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folder with the keeper's store and, for a git anchor, its working tree. */
record StateFolder(Path folder) {
    /** Holds the locks of the anchor and the store, because the daemon's own threads write to both at any moment. */
    void copyTo(Path snapshot) {
        Path git = folder.resolve("tree/.git");
        Path lock = (Files.exists(git) ? git : folder).resolve("ferrohsm-anchor");
        unchecked(() -> {
            try (FileChannel turn = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    Connection store = connect();
                    Statement sql = store.createStatement()) {
                while (!tryLock(turn)) {
                    Thread.onSpinWait();
                }
                sql.execute("BEGIN IMMEDIATE");
                copy(folder, snapshot);
                return sql.execute("ROLLBACK");
            }
        });
    }

    void replaceWith(Path snapshot) {
        for (Path file :
                files(folder).stream().sorted(Comparator.reverseOrder()).toList()) {
            unchecked(() -> Files.deleteIfExists(file));
        }
        copy(snapshot, folder);
    }

    /** Removes the checkpoint that a stopped daemon has saved for the next one. */
    void forgetContradiction() {
        unchecked(() -> {
            try (Connection store = connect();
                    Statement sql = store.createStatement()) {
                return sql.execute("DELETE FROM entry WHERE name LIKE 'audit.anchor.%.contradiction'");
            }
        });
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("hsm.db") + "?busy_timeout=60000");
    }

    /** Java does not wait for a lock that another thread of this process has. */
    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private static void copy(Path from, Path to) {
        for (Path file : files(from)) {
            unchecked(() -> Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES));
        }
    }

    /** In an order that has a database before its write-ahead log. */
    private static List<Path> files(Path folder) {
        return unchecked(() -> {
            try (Stream<Path> files = Files.walk(folder)) {
                return files.sorted().toList();
            }
        });
    }
}
