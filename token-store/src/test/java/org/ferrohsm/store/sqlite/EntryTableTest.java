// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores whose table {@code entry} is as every release up to 1.0.0 created it. */
class EntryTableTest {
    private static final String RELEASED = """
            CREATE TABLE entry (
              scope BLOB NOT NULL CHECK (length(scope) = 16),
              name TEXT NOT NULL,
              value BLOB NOT NULL,
              PRIMARY KEY (scope, name)
            ) STRICT, WITHOUT ROWID
            """;

    @TempDir
    Path folder;

    private Path releasedStore(int rows, int bytes) {
        Path file = folder.resolve("store.db");
        SqliteStore.open(file).close();
        try (Session sql = Database.at(file).openWriter()) {
            sql.update("DROP TABLE entry");
            sql.update(RELEASED);
            sql.update(
                    "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)"
                            + " INSERT INTO entry SELECT ?, 'e' || i, randomblob(?) FROM n",
                    rows,
                    Scopes.STORE,
                    bytes);
        }
        return file;
    }

    private static List<String> rows(Path file) {
        try (Session sql = Database.at(file).openReader()) {
            return sql.all("SELECT hex(scope) || name || hex(value) FROM entry ORDER BY name", row -> row.getString(1));
        }
    }

    private static boolean hasRowid(Path file) {
        try (Session sql = Database.at(file).openReader()) {
            return sql.value("SELECT wr FROM pragma_table_list('entry')", row -> row.getInt(1) == 0);
        }
    }

    @Test
    void opening_rebuilds_the_table_while_an_earlier_release_goes_on_with_its_statements() {
        Path file = releasedStore(50, 9000);
        List<String> before = rows(file);
        String put = "INSERT INTO entry (scope, name, value) VALUES (?, 'mine', ?)"
                + " ON CONFLICT (scope, name) DO UPDATE SET value = excluded.value";
        try (Session earlier = Database.at(file).openWriter()) {
            earlier.update(put, Scopes.STORE, new byte[] {1});
            try (SqliteStore store = SqliteStore.open(file)) {
                earlier.update(put, Scopes.STORE, new byte[] {2});
                assertArrayEquals(
                        new byte[] {2},
                        store.read(tx -> tx.entry(Scopes.STORE, "mine")).orElseThrow());
            }
            assertEquals(1, (int) earlier.value("PRAGMA user_version", row -> row.getInt(1)));
        }
        assertTrue(hasRowid(file));
        assertEquals(before, rows(file).subList(0, before.size()));
    }

    @Test
    void a_crash_at_any_point_leaves_every_row_in_one_form_or_the_other() throws IOException {
        Path file = releasedStore(50, 9000);
        List<String> before = rows(file);
        byte[] main = Files.readAllBytes(file);
        byte[] log;
        try (Session other = Database.at(file).openWriter()) {
            // While it is open, the log stays.
            other.value("SELECT count(*) FROM entry", row -> row.getInt(1));
            EntryTable.rebuild(Database.at(file));
            log = Files.readAllBytes(folder.resolve("store.db-wal"));
        }
        Set<Boolean> forms = new HashSet<>();
        for (int eighths = 0; eighths <= 8; eighths++) {
            Path crashed = folder.resolve(eighths + ".db");
            SqliteStore.open(crashed).close();
            Files.write(crashed, main);
            Files.write(folder.resolve(eighths + ".db-wal"), Arrays.copyOf(log, log.length / 8 * eighths));
            forms.add(hasRowid(crashed));
            SqliteStore.open(crashed).close();
            assertTrue(hasRowid(crashed));
            assertEquals(before, rows(crashed));
        }
        assertEquals(Set.of(false, true), forms);
    }

    @Test
    void a_large_table_waits_for_store_migrate() {
        Path file = releasedStore(EntryTable.MOST_ROWS_UNASKED + 1, 1);
        SqliteStore.open(file).close();
        assertFalse(hasRowid(file));
        SqliteStore.migrate(file);
        assertTrue(hasRowid(file));
        assertEquals(EntryTable.MOST_ROWS_UNASKED + 1, rows(file).size());
    }
}
