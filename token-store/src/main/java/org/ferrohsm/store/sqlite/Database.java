// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;
import org.sqlite.JDBC;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteOpenMode;

/** The database file: makes it, and opens connections that are set up and have been checked. */
final class Database {
    private static final int BUSY_TIMEOUT_MILLIS = 30_000;
    private static final int CHECKPOINT_WAIT_MILLIS = 1000;

    /** Enough for the upper levels of every index of a million objects, small enough for a dozen readers. */
    private static final int READER_CACHE_KIB = 16_384;

    /** What {@code PRAGMA synchronous} answers for FULL. */
    private static final int FULL = 2;

    /** Each connection is used by one thread at a time: SQLite need not lock it again. */
    private static final int NO_MUTEX = 0x8000;

    private final Path file;

    private Database(Path file) {
        this.file = file;
    }

    /** The database at {@code path}, made if there is none. */
    static Database at(Path path) {
        Path file = path.toAbsolutePath();
        try {
            if (Files.notExists(file)) {
                StoreFiles.makeFolder(file);
                create(file);
            }
            // Beside the real file is where SQLite puts its own companions.
            Path real = file.toRealPath();
            StoreFiles.check(real);
            Database database = new Database(real);
            // Before SQLite replays a log that somebody else has put there.
            database.protectCompanions();
            return database;
        } catch (IOException e) {
            throw SqliteFaults.of(file, e);
        }
    }

    Path file() {
        return file;
    }

    /** The log and the shared memory that SQLite keeps beside the database as long as there are connections. */
    List<OpenFile> companions() {
        return companionFiles("-wal", "-shm").stream().map(OpenFile::at).toList();
    }

    private List<Path> companionFiles(String... suffixes) {
        return Stream.of(suffixes)
                .map(suffix -> file.resolveSibling(file.getFileName() + suffix))
                .toList();
    }

    private void protectCompanions() throws IOException {
        // SQLite replays a rollback journal that it finds, even into a database that has never had one.
        for (Path companion : companionFiles("-wal", "-shm", "-journal")) {
            PrivateFiles.copyAccessIfInherited(file, companion);
        }
    }

    /** The connection that changes rows. */
    Session openWriter() {
        // Savepoints would otherwise copy pages with sealed keys to a temporary folder, which may be full or missing.
        Session session = connect(
                BUSY_TIMEOUT_MILLIS,
                "PRAGMA secure_delete = ON",
                "PRAGMA foreign_keys = ON",
                "PRAGMA temp_store = MEMORY");
        check(session);
        try {
            protectCompanions();
        } catch (IOException e) {
            session.close();
            throw SqliteFaults.of(file, e);
        }
        return session;
    }

    /** A connection that only reads. */
    Session openReader() {
        return connect(BUSY_TIMEOUT_MILLIS, "PRAGMA query_only = ON", "PRAGMA cache_size = -" + READER_CACHE_KIB);
    }

    /**
     * A connection that nobody else in any process has beside it.
     *
     * @throws StoreException of kind BUSY if others hold theirs for longer than {@code waitMillis}
     */
    Session openAlone(int waitMillis) {
        return connect(waitMillis, "PRAGMA locking_mode = EXCLUSIVE");
    }

    /** Moves the write-ahead log into the database and empties it; false if others still use it after {@code waitMillis}. */
    boolean truncateLog(int waitMillis) {
        try (Session session = connect(waitMillis)) {
            return session.value("PRAGMA wal_checkpoint(TRUNCATE)", row -> row.getInt(1)) == 0;
        }
    }

    /** Rebuilds the database without its unused pages, if they are most of it and the others have at most {@code mostBytes}. */
    void shrink(long mostBytes) {
        // No copy of a row may be left in a temporary file, where erasing a secret would not reach it.
        try (Session session = connect(BUSY_TIMEOUT_MILLIS, "PRAGMA temp_store = MEMORY")) {
            long unused = session.value("PRAGMA freelist_count", row -> row.getLong(1));
            long used = session.value("PRAGMA page_count", row -> row.getLong(1)) - unused;
            if (unused > used && used * session.value("PRAGMA page_size", row -> row.getLong(1)) <= mostBytes) {
                session.update("VACUUM");
            }
        }
        truncateLog(CHECKPOINT_WAIT_MILLIS);
    }

    /** SQLite looks for a journal whenever a connection is opened, and one may have appeared since the last. */
    private Session connect(int busyTimeoutMillis, String... pragmas) {
        try {
            protectCompanions();
        } catch (IOException e) {
            throw SqliteFaults.of(file, e);
        }
        return open(file, busyTimeoutMillis, pragmas);
    }

    /** Builds the whole database under another name, so that no process ever sees a part of it. */
    private static void create(Path file) throws IOException {
        Path fresh = StoreFiles.createAside(file);
        try {
            try (Session session = open(fresh, BUSY_TIMEOUT_MILLIS)) {
                session.begin("BEGIN IMMEDIATE");
                Schema.TABLES.forEach(session::update);
                session.commit();
                session.value("PRAGMA journal_mode = WAL", row -> row.getString(1));
            }
            StoreFiles.publish(fresh, file);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static Session open(Path file, int busyTimeoutMillis, String... pragmas) {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(busyTimeoutMillis);
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        Properties properties = config.toProperties();
        // Otherwise the driver prepares and runs a query for the last row's number after each INSERT.
        // It is set by name, because an application's older driver has no method for it.
        properties.setProperty("jdbc.get_generated_keys", "false");
        properties.setProperty(
                SQLiteConfig.Pragma.OPEN_MODE.pragmaName, Integer.toString(config.getOpenModeFlags() | NO_MUTEX));
        Session session;
        try {
            // As a file: URI, because the driver cuts anything else at a question mark.
            Connection connection = JDBC.createConnection(JDBC.PREFIX + file.toUri(), properties);
            session = new Session(file, connection);
        } catch (SQLException e) {
            throw SqliteFaults.of(file, e);
        }
        try {
            session.disableAutoCommit();
            session.update("PRAGMA trusted_schema = OFF");
            session.update("PRAGMA synchronous = FULL");
            // On macOS, a plain fsync stops at the drive's cache.
            session.update("PRAGMA fullfsync = ON");
            for (String pragma : pragmas) {
                session.update(pragma);
            }
            return session;
        } catch (StoreException e) {
            session.close();
            throw e;
        }
    }

    private void check(Session session) {
        try {
            int application = session.value("PRAGMA application_id", row -> row.getInt(1));
            int version = SqliteMigration.formatOf(session);
            if (application != Schema.APPLICATION_ID) {
                throw new StoreException(
                        Kind.DAMAGED, "The file " + file + " is another program's database; choose another path", null);
            }
            if (version > Schema.VERSION) {
                throw new StoreException(
                        Kind.INACCESSIBLE,
                        "The store " + file + " was written by a newer FerroHSM (schema " + version
                                + ", this one knows " + Schema.VERSION + "); use that version or a newer one",
                        null);
            }
            String journal = session.value("PRAGMA journal_mode = WAL", row -> row.getString(1));
            int synchronous = session.value("PRAGMA synchronous", row -> row.getInt(1));
            if (!journal.equals("wal") || synchronous != FULL) {
                throw new StoreException(
                        Kind.INACCESSIBLE,
                        "The store " + file + " cannot be written durably (journal_mode " + journal + ", synchronous "
                                + synchronous + " instead of wal, " + FULL + "); move it to a local volume",
                        null);
            }
        } catch (StoreException e) {
            session.close();
            throw e;
        }
    }
}
