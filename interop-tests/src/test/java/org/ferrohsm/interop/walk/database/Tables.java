// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.database;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;

/** An SQLite store as its administrator reads and writes it, with SQL. */
final class Tables implements AutoCloseable {
    /** The columns that name a row of each table. */
    private static final Map<String, List<String>> KEYS = Map.of(
            "entry", List.of("scope", "name"),
            "token", List.of("id"),
            "object", List.of("id"),
            "audit", List.of("seq"));

    /** A row's name. Like its values, the parts are literals of SQL. */
    record RowName(String table, List<String> parts) {
        /** The same for rows that differ only in an id or a number. */
        String kind() {
            return table.equals("entry")
                    ? parts.get(1).replace("'", "").replaceAll("(?<=[/.])[0-9a-f-]*(?=$|[/.])", "*")
                    : table;
        }

        boolean belongsToLog() {
            return kind().startsWith("audit");
        }
    }

    private final Connection connection;
    private final TokenStore store;

    Tables(Path file) {
        connection = Node.unchecked(() -> DriverManager.getConnection("jdbc:sqlite:" + file + "?busy_timeout=60000"));
        store = Stores.open("sqlite:" + file);
    }

    /** Every row with its values. */
    Map<RowName, List<String>> rows() {
        Map<RowName, List<String>> rows = new LinkedHashMap<>();
        KEYS.keySet().stream().sorted().forEach(table -> rows.putAll(select(table, "1")));
        return rows;
    }

    Optional<List<String>> get(RowName key) {
        return Optional.ofNullable(select(key.table, where(key)).get(key));
    }

    /** Puts these rows in place, removes those without values, and tells running programs as every writer does. */
    void put(Map<RowName, Optional<List<String>>> rows) {
        Node.unchecked(() -> {
            try (Statement sql = connection.createStatement()) {
                sql.execute("BEGIN IMMEDIATE");
                for (RowName key : rows.keySet()) {
                    sql.execute("DELETE FROM " + key.table + " WHERE " + where(key));
                }
                for (Map.Entry<RowName, Optional<List<String>>> row : rows.entrySet()) {
                    if (row.getValue().isPresent()) {
                        sql.execute("INSERT OR REPLACE INTO " + row.getKey().table + " VALUES ("
                                + String.join(", ", row.getValue().get()) + ")");
                    }
                }
                return sql.execute("COMMIT");
            }
        });
        store.write(tx -> {
            tx.putEntry(Scopes.STORE, "administrator", new byte[1]);
            tx.removeEntry(Scopes.STORE, "administrator");
            return true;
        });
    }

    private Map<RowName, List<String>> select(String table, String condition) {
        return Node.unchecked(() -> {
            Map<RowName, List<String>> rows = new LinkedHashMap<>();
            try (Statement sql = connection.createStatement();
                    ResultSet row = sql.executeQuery("SELECT * FROM " + table + " WHERE " + condition)) {
                while (row.next()) {
                    List<String> values = new ArrayList<>();
                    for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                        values.add(literal(row, column));
                    }
                    List<String> parts = new ArrayList<>();
                    for (String column : KEYS.getOrDefault(table, List.of())) {
                        parts.add(literal(row, row.findColumn(column)));
                    }
                    rows.put(new RowName(table, parts), values);
                }
            }
            return rows;
        });
    }

    private static String where(RowName key) {
        return "(" + String.join(", ", KEYS.getOrDefault(key.table, List.of())) + ") = (" + String.join(", ", key.parts)
                + ")";
    }

    private static String literal(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value instanceof byte[] bytes) {
            return "x'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof String text ? "'" + text.replace("'", "''") + "'" : String.valueOf(value);
    }

    @Override
    public void close() throws SQLException {
        try (store) {
            connection.close();
        }
    }
}
