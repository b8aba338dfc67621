// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.fixture.Background;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The step from format 1 to format 2, on a database whose table of entries is that of release 1.0.0. */
class SqliteMigrationTest {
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
            sql.update("PRAGMA user_version = 1");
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

    private static int format(Path file) {
        try (Session sql = Database.at(file).openReader()) {
            return SqliteMigration.formatOf(sql);
        }
    }

    @Test
    void it_keeps_every_row_and_leaves_a_private_copy_in_the_old_format() throws IOException {
        Path file = releasedStore(50, 9000);
        List<String> before = rows(file);

        assertEquals(new Migration(1, 2), SqliteStore.migrate(file, tx -> true));

        assertTrue(hasRowid(file));
        assertEquals(before, rows(file));
        try (SqliteStore store = SqliteStore.open(file)) {
            assertFalse(store.needsMigration());
            Path copy = store.copyBeforeMigration().orElseThrow();
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)));
            assertEquals(1, format(copy));
            assertEquals(before, rows(copy));
        }
    }

    @Test
    void neither_opening_nor_a_migration_without_consent_changes_the_format() {
        Path file = releasedStore(5, 10);

        assertEquals(new Migration(1, 1), SqliteStore.migrate(file, tx -> false));

        try (SqliteStore store = SqliteStore.open(file)) {
            assertTrue(store.needsMigration());
            assertEquals(Optional.empty(), store.copyBeforeMigration());
        }
    }

    @Test
    void it_waits_for_no_program_that_keeps_the_store_open() {
        Path file = releasedStore(5, 10);
        try (Session earlier = Database.at(file).openWriter()) {
            StoreException refusal = assertThrows(StoreException.class, () -> SqliteStore.migrate(file, tx -> true));

            assertEquals(StoreException.Kind.BUSY, refusal.kind());
            assertTrue(String.valueOf(refusal.getMessage()).contains("stop and upgrade"), refusal::getMessage);
            assertEquals(1, SqliteMigration.formatOf(earlier));
        }
    }

    @Test
    void it_is_repeated_after_a_crash_that_left_half_a_copy() throws IOException {
        Path file = releasedStore(50, 9000);
        List<String> before = rows(file);
        Path copy = Files.write(folder.resolve("store.db.format-1"), Arrays.copyOf(Files.readAllBytes(file), 10_000));

        SqliteStore.migrate(file, tx -> true);

        assertEquals(before, rows(file));
        assertEquals(before, rows(copy));
    }

    @Test
    void programs_that_start_together_migrate_it_once() {
        Path file = releasedStore(50, 9000);
        List<String> before = rows(file);

        List<SqliteStore> stores = Background.all(3, i -> {
            SqliteStore.migrate(file, tx -> true);
            return SqliteStore.open(file);
        });

        stores.forEach(SqliteStore::close);
        assertEquals(2, format(file));
        assertEquals(before, rows(file));
        assertEquals(1, format(folder.resolve("store.db.format-1")));
    }
}
