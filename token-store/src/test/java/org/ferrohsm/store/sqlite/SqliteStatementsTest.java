// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/** SQLite silently compiles a prepared statement again if its plan depended on a parameter. That costs more than running it. */
class SqliteStatementsTest {
    @Test
    void no_statement_is_compiled_again_for_new_parameters(@TempDir Path folder) throws SQLException {
        Path file = folder.resolve("store.db");
        SqliteStore.open(file).close();
        SQLiteConfig config = new SQLiteConfig();
        config.enforceForeignKeys(true);
        config.setGetGeneratedKeys(false);
        SQLiteConnection connection =
                config.createConnection("jdbc:sqlite:" + file).unwrap(SQLiteConnection.class);
        try (Session session = new Session(file, connection)) {
            session.begin("BEGIN");
            SqliteWriter writer = new SqliteWriter(session, new WrittenRows());
            useEveryTable(writer, 0);

            // From here on, compiling any statement fails.
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_SQL_LENGTH, 1);

            assertDoesNotThrow(() -> useEveryTable(writer, 1));
        }
    }

    private static void useEveryTable(StoreWriter writer, int round) {
        UUID token = new UUID(1, round);
        UUID object = new UUID(2, round);
        byte[] value = {(byte) round};
        Map<IndexColumn, byte[]> columns = new EnumMap<>(IndexColumn.class);
        for (IndexColumn column : IndexColumn.values()) {
            columns.put(column, value);
        }
        writer.insertToken(new TokenRow(token, round, value));
        writer.updateToken(writer.token(token).orElseThrow());
        writer.putEntry(token, "name", value);
        assertEquals(1, writer.entry(token, writer.entryNames(token).get(0)).orElseThrow().length);
        writer.insertObject(new ObjectRow(token, object, 1, true, value, columns));
        writer.updateObject(new ObjectRow(token, object, 2, true, value, columns));
        writer.rewriteObject(writer.object(token, object).orElseThrow());
        assertEquals(2, writer.objectVersion(token, object).orElseThrow());
        assertEquals(1, writer.countObjects(token));
        for (IndexColumn column : IndexColumn.values()) {
            assertEquals(1, writer.findObjects(token, columns, 0, 1 + round).size());
            columns.remove(column);
        }
        assertEquals(1, writer.findObjects(token, Map.of(), 0, 1 + round).size());
        writer.forEachObject(token, row -> assertEquals(object, row.id()));
        writer.appendAudit(new AuditRow(round, value, value));
        assertEquals(1, writer.audit(round, 1 + round).size());
        writer.deleteObject(token, object);
        writer.removeEntry(token, "name");
        writer.deleteToken(token);
    }
}
