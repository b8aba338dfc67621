// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.rewind;

import static org.ferrohsm.interop.walk.Node.unchecked;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.interop.walk.Commits;
import org.ferrohsm.store.fixture.PostgresServer;

/** A store as its administrator sees it, who has SQL and no key. */
record Database(String url, Path folder) {
    private static final List<String> TABLES = List.of("entry", "object", "audit");

    static Database create(boolean isPostgres, Path folder) {
        return new Database(
                isPostgres ? PostgresServer.shared().newStore() : "sqlite:" + folder.resolve("hsm.db"), folder);
    }

    private boolean isPostgres() {
        return url.startsWith("postgres");
    }

    /** The table that holds a copy. */
    String copyOf(String table, String copy) {
        return (isPostgres() ? "" : "copies.") + table + "_" + copy;
    }

    List<String> save(String copy) {
        return TABLES.stream()
                .map(table -> "CREATE TABLE " + copyOf(table, copy) + " AS SELECT * FROM " + table)
                .toList();
    }

    /** Removes all by which a node tells the others of a loss. */
    List<String> removeTraces() {
        String entries =
                "DELETE FROM entry WHERE name = 'audit.backup.history.traces' OR name LIKE 'audit.anchor.%.contradiction'";
        return isPostgres() ? List.of(entries, "UPDATE state SET lost = false") : List.of(entries);
    }

    List<String> putBack(String copy) {
        List<String> statements = new ArrayList<>(removeTraces());
        for (String table : TABLES) {
            statements.add("DELETE FROM " + table);
            statements.add("INSERT INTO " + table + (isPostgres() ? " OVERRIDING SYSTEM VALUE" : "") + " SELECT * FROM "
                    + copyOf(table, copy));
        }
        return statements;
    }

    /** Runs statements in one transaction. */
    @SafeVarargs
    final void run(List<String>... parts) {
        List<String> statements = new ArrayList<>();
        for (List<String> part : parts) {
            statements.addAll(part);
        }
        if (isPostgres()) {
            PostgresServer.shared()
                    .sql("SET search_path = " + PostgresServer.schema(url) + "; BEGIN; SELECT 1 FROM state FOR UPDATE; "
                            + String.join("; ", statements) + "; " + Commits.ANNOUNCE_IN_POSTGRES + "; COMMIT");
        } else {
            unchecked(() -> runInSqlite(statements));
        }
    }

    private boolean runInSqlite(List<String> statements) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:" + url);
                Statement sql = connection.createStatement()) {
            sql.execute("PRAGMA busy_timeout = 60000");
            sql.execute("ATTACH '" + folder.resolve("copies.db") + "' AS copies");
            sql.execute("BEGIN IMMEDIATE");
            for (String statement : statements) {
                sql.execute(statement);
            }
            sql.execute("COMMIT");
        }
        Commits.announceInSqlite(url);
        return true;
    }
}
