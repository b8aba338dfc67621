// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Commits;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.fixture.PostgresServer;
import org.jspecify.annotations.Nullable;

/** A store as its administrator sees it, who has SQL and no key. */
final class Database implements AutoCloseable {
    /** The tables with the store's contents, and the columns that name a row of each. */
    static final Map<String, List<String>> TABLES = new TreeMap<>(Map.of(
            "token",
            List.of("id"),
            "object",
            List.of("id"),
            "entry",
            List.of("scope", "name"),
            "audit",
            List.of("seq")));

    /** The tables by which PostgreSQL's nodes follow its commits. */
    private static final List<String> COMMITS = List.of("state", "recent_commit");

    /** A row without its null columns. Bytes are in buffers, so that equal rows are equal. */
    record Row(String table, Map<String, Object> columns) {
        Object get(String column) {
            return requireNonNull(columns.get(column));
        }

        byte[] bytes(String column) {
            return copyOf((ByteBuffer) get(column));
        }

        UUID uuid(String column) {
            return get(column) instanceof ByteBuffer bytes
                    ? new UUID(bytes.getLong(0), bytes.getLong(Long.BYTES))
                    : (UUID) get(column);
        }

        Row with(String column, byte[] value) {
            Map<String, Object> changed = new LinkedHashMap<>(columns);
            changed.put(column, ByteBuffer.wrap(value));
            return new Row(table, changed);
        }

        boolean belongsToLog() {
            return table.equals("entry")
                    ? EntryKind.belongsToLog(uuid("scope"), (String) get("name"))
                    : !List.of("token", "object").contains(table);
        }

        /** The values of the columns that name it. */
        List<Object> name() {
            return requireNonNull(TABLES.get(table)).stream().map(this::get).toList();
        }
    }

    final String url;
    private @Nullable Connection connection;

    Database(boolean isPostgres, Path folder) {
        url = isPostgres ? PostgresServer.shared().newStore() : "sqlite:" + folder.resolve("store.db");
    }

    boolean isPostgres() {
        return Stores.isRemote(url);
    }

    /** Every row, as a snapshot of the disk or a standby has them. */
    List<Row> snapshot() {
        return allTables().stream().flatMap(table -> rows(table).stream()).toList();
    }

    /** The rows that a backup has, without the log. */
    List<Row> contents() {
        return withoutLog(snapshot());
    }

    static List<Row> withoutLog(List<Row> rows) {
        return rows.stream().filter(row -> !row.belongsToLog()).toList();
    }

    /** Replaces everything, as a reverted disk or a promoted standby does. */
    void revert(List<Row> snapshot) {
        replace(allTables(), snapshot);
        if (!isPostgres()) {
            announce();
        }
    }

    /** Replaces the contents, and makes that look like a commit. */
    void rewind(List<Row> snapshot) {
        replace(TABLES.keySet(), snapshot);
        announce();
    }

    /** Deletes and inserts rows, and makes that look like a commit. */
    void change(List<Row> removed, List<Row> added) {
        Stream.concat(removed.stream(), added.stream())
                .forEach(row -> execute(
                        "DELETE FROM " + row.table + " WHERE "
                                + String.join(" = ? AND ", requireNonNull(TABLES.get(row.table))) + " = ?",
                        row.name()));
        added.forEach(this::insert);
        announce();
    }

    /** Creates the tables of an empty store. */
    void create() {
        if (isPostgres()) {
            Stores.migrate(url, List.of(), tx -> true);
        } else {
            Stores.open(url).close();
        }
    }

    List<Row> rows(String table) {
        return unchecked(() -> {
            List<Row> rows = new ArrayList<>();
            try (Statement sql = connection().createStatement();
                    ResultSet found = sql.executeQuery("SELECT * FROM " + table + " ORDER BY 1, 2")) {
                while (found.next()) {
                    Map<String, Object> columns = new LinkedHashMap<>();
                    for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                        Object value = found.getObject(i);
                        if (value != null) {
                            columns.put(
                                    found.getMetaData().getColumnName(i),
                                    value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
                        }
                    }
                    rows.add(new Row(table, columns));
                }
            }
            return rows;
        });
    }

    private List<String> allTables() {
        return Stream.concat(TABLES.keySet().stream(), isPostgres() ? COMMITS.stream() : Stream.empty())
                .toList();
    }

    private void replace(Collection<String> tables, List<Row> rows) {
        execute("BEGIN", List.of());
        tables.forEach(table -> execute("DELETE FROM " + table, List.of()));
        rows.stream().filter(row -> tables.contains(row.table)).forEach(this::insert);
        if (isPostgres()) {
            // A copy's sequence would otherwise give out the positions again.
            execute(
                    "SELECT setval(pg_get_serial_sequence('object', 'position'), 1000 + max(position)) FROM object",
                    List.of());
        }
        execute("COMMIT", List.of());
    }

    private void insert(Row row) {
        execute(
                "INSERT INTO %s (%s) %s VALUES (%s) ON CONFLICT DO NOTHING"
                        .formatted(
                                row.table,
                                String.join(", ", row.columns.keySet()),
                                isPostgres() ? "OVERRIDING SYSTEM VALUE" : "",
                                String.join(", ", Collections.nCopies(row.columns.size(), "?"))),
                row.columns.values());
    }

    private void announce() {
        if (isPostgres()) {
            execute(Commits.ANNOUNCE_IN_POSTGRES, List.of());
        } else {
            Commits.announceInSqlite(url);
        }
    }

    private void execute(String text, Collection<Object> values) {
        unchecked(() -> {
            try (PreparedStatement sql = connection().prepareStatement(text)) {
                int index = 0;
                for (Object value : values) {
                    sql.setObject(++index, value instanceof ByteBuffer bytes ? copyOf(bytes) : value);
                }
                return sql.execute();
            }
        });
    }

    private static byte[] copyOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.capacity()];
        buffer.get(0, bytes);
        return bytes;
    }

    private Connection connection() throws SQLException {
        if (connection == null) {
            connection = isPostgres()
                    ? PostgresServer.shared().connect()
                    : DriverManager.getConnection("jdbc:" + url + "?busy_timeout=60000");
            if (isPostgres()) {
                connection.setSchema(PostgresServer.schema(url));
            }
        }
        return connection;
    }

    /** Also drops a PostgreSQL store, since a long run would fill the server. */
    @Override
    public void close() {
        if (isPostgres()) {
            execute("DROP SCHEMA IF EXISTS " + PostgresServer.schema(url) + " CASCADE", List.of());
        }
        unchecked(() -> {
            if (connection != null) {
                connection.close();
            }
            return true;
        });
    }
}
