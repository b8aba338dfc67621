// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;

/**
 * Brings a database from format 1 to format 2, in one transaction after it has made a copy. It needs the database to itself, because
 * release 1 looks at the format only when it opens a store.
 */
record SqliteMigration(Database database) {
    private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(200);
    /** Programs that start together all look at the database before one of them can have it. */
    private static final int ATTEMPTS = 50;

    static int formatOf(Session session) {
        return session.value("PRAGMA user_version", row -> row.getInt(1));
    }

    /** Returns the copy, if it exists. */
    Optional<Path> copy() {
        return Optional.of(copyFile()).filter(Files::exists);
    }

    private Path copyFile() {
        return database.file().resolveSibling(database.file().getFileName() + ".format-1");
    }

    /**
     * Migrates the database, unless another process does.
     *
     * @throws StoreException of kind BUSY if another process keeps it open
     */
    void run() {
        for (int attempt = 1; isDue(); attempt++) {
            try (Session alone = database.openAlone(0)) {
                // The connection keeps the lock after its first transaction.
                alone.begin("BEGIN IMMEDIATE");
                alone.commit();
                if (formatOf(alone) < Schema.VERSION) {
                    migrate(alone);
                }
            } catch (StoreException e) {
                if (e.kind() != Kind.BUSY) {
                    throw e;
                }
                if (attempt == ATTEMPTS) {
                    throw new StoreException(
                            Kind.BUSY,
                            "The store " + database.file()
                                    + " has the format of FerroHSM 1.x, and FerroHSM 2.x cannot migrate"
                                    + " it while it is in use; stop and upgrade the daemons and programs that use it",
                            e);
                }
                // A connection that waited for the lock would keep the others from getting it. Equal pauses would too.
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE));
            }
        }
    }

    private boolean isDue() {
        try (Session session = database.openReader()) {
            return formatOf(session) < Schema.VERSION;
        }
    }

    private void migrate(Session session) {
        makeCopy(session);
        session.update("PRAGMA secure_delete = ON");
        session.update("PRAGMA temp_store = MEMORY");
        session.begin("BEGIN IMMEDIATE");
        // Release 1.0.0 and the previews made this table without a rowid, so that a search read the large values that
        // it passed.
        if (session.value(
                "SELECT count(*) FROM sqlite_schema WHERE name = 'entry' AND sql LIKE '%WITHOUT ROWID%'",
                row -> row.getInt(1) > 0)) {
            session.update("ALTER TABLE entry RENAME TO old_entry");
            session.update(Schema.ENTRY);
            session.update("INSERT INTO entry (scope, name, value) SELECT scope, name, value FROM old_entry");
            session.update("DROP TABLE old_entry");
        }
        session.update("PRAGMA user_version = " + Schema.VERSION);
        session.commit();
    }

    /** SQLite writes the copy, because closing the database's file anywhere else in this process would release its lock. */
    private void makeCopy(Session session) {
        Path copy = copyFile();
        try {
            Files.deleteIfExists(copy);
            PrivateFiles.create(copy).close();
            try {
                session.update("VACUUM INTO ?", copy.toString());
            } catch (StoreException e) {
                Files.delete(copy);
                throw new StoreException(
                        e.kind(),
                        e.getMessage() + "; its migration to FerroHSM 2.x needs room for a copy of "
                                + Files.size(database.file()) + " bytes, and has changed nothing",
                        e);
            }
            Durable.sync(copy);
        } catch (IOException e) {
            throw SqliteFaults.of(copy, e);
        }
    }
}
