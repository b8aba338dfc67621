// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import org.ferrohsm.store.api.StoreException;

/**
 * Rebuilds the table {@code entry} of release 1.0.0 and earlier, which has no rowid. There a search reads the large values that it
 * passes. Both forms take the same statements, so the schema keeps its version, and an earlier release can go on using the store.
 */
final class EntryTable {
    /** So that other processes wait for a few seconds at most. */
    static final int MOST_ROWS_UNASKED = 100_000;

    private static final long MOST_BYTES_UNASKED = 64L << 20;

    /** The new table is in the log and in the file, and the zeros that erase the old one are in the log too. */
    private static final int COPIES = 4;

    private static final int BYTES_PER_ROW = 200;

    private EntryTable() {}

    /** Does nothing to a large table or on a full disk. A failure must not keep the store closed, because the old table works too. */
    static void rebuildIfQuick(Database database, Session writer) {
        try {
            if (isOld(writer) && isQuick(database, writer)) {
                rebuild(database);
            }
        } catch (StoreException e) {
            // The next program tries again, and `store migrate` tells the cause.
        }
    }

    private static boolean isQuick(Database database, Session session) {
        long room = Math.min(MOST_BYTES_UNASKED, database.file().toFile().getUsableSpace() / COPIES);
        return session.value(
                "SELECT count(*), total(bytes) FROM (SELECT length(value) AS bytes FROM entry LIMIT "
                        + (MOST_ROWS_UNASKED + 1) + ")",
                row -> row.getLong(1) <= MOST_ROWS_UNASKED && row.getLong(1) * BYTES_PER_ROW + row.getLong(2) < room);
    }

    /** In one transaction, which a crash undoes. Nothing happens if the table has the new form. */
    static void rebuild(Database database) {
        try (Session session = database.openWriter()) {
            session.begin("BEGIN IMMEDIATE");
            if (isOld(session)) {
                session.update("ALTER TABLE entry RENAME TO old_entry");
                session.update(Schema.ENTRY);
                session.update("INSERT INTO entry (scope, name, value) SELECT scope, name, value FROM old_entry");
                session.update("DROP TABLE old_entry");
            }
            session.commit();
        }
    }

    private static boolean isOld(Session session) {
        return session.value(
                "SELECT count(*) FROM sqlite_schema WHERE name = 'entry' AND sql LIKE '%WITHOUT ROWID%'",
                row -> row.getInt(1) > 0);
    }
}
