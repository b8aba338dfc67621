// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.StoreReader;

/** What an operator does with the database as a whole. */
public final class PostgresMaintenance {
    private static final String OTHER_NODES = """
            SELECT DISTINCT substr(application_name, length('ferrohsm ') + 1) FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'advisory' AND classid = ?::oid AND objid = hashtext(?)::oid AND datname = current_database()
                AND application_name <> current_setting('application_name') ORDER BY 1""";

    private PostgresMaintenance() {}

    /** See {@link org.ferrohsm.store.Stores#migrate}. */
    public static Migration migrate(String url, List<String> roles, Predicate<StoreReader> beforeUpgrade) {
        return migrate(Schema.CURRENT, PostgresUrl.parse(url), roles, beforeUpgrade);
    }

    static Migration migrate(Schema schema, PostgresUrl url, List<String> roles, Predicate<StoreReader> beforeUpgrade) {
        try (Session session = connect(url)) {
            Migration done = schema.migrate(
                    session,
                    url,
                    () -> beforeUpgrade.test(new PostgresWriter(url, session, new WriteBuffer(new RowCache()), 0)));
            roles.forEach(role -> Schema.grant(session, url, role));
            return done;
        }
    }

    /** See {@link org.ferrohsm.store.Stores#createRole}. */
    public static boolean createRole(String url, String role, Path passwordFile) {
        PostgresUrl parsed = PostgresUrl.parse(url);
        try (Session session = connect(parsed)) {
            return new NodeRole(session, parsed, role, passwordFile).ensure();
        }
    }

    /** Fails with BUSY if a node is connected, before the store is copied. */
    public static void requireUnused(String url) {
        PostgresUrl parsed = PostgresUrl.parse(url);
        if (parsed.acceptsLoss()) {
            throw new IllegalArgumentException(
                    "A store with accept-loss=true cannot be copied; remove that option, and follow docs/runbooks/history.md first.");
        }
        try (Session session = connect(parsed)) {
            session.execute("BEGIN");
            Schema.excludeNodes(session, parsed);
        }
    }

    static Map<String, Object> status(Session session, PostgresUrl url) {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("format", Schema.CURRENT.format());
        status.put("primary", session.host());
        status.put("version", text(session, "SHOW server_version"));
        status.put(
                "tls", text(session, "SELECT coalesce(version, 'none') FROM pg_stat_ssl WHERE pid = pg_backend_pid()"));
        status.put(
                "standbys",
                url.needsStandby()
                        ? text(session, "SHOW synchronous_standby_names")
                        : url.failsOver() ? "replicated storage" : "not required");
        status.put("nodes", otherNodes(session, url));
        return status;
    }

    static List<String> otherNodes(Session session, PostgresUrl url) {
        return session.query(Timeouts.STATEMENT, OTHER_NODES, row -> row.getString(1), Schema.IN_USE, url.schema());
    }

    private static String text(Session session, String sql) {
        return session.one(Timeouts.STATEMENT, sql, row -> row.getString(1));
    }

    static Session connect(PostgresUrl url) {
        return new Connector(url, "maintenance").connect(Timeouts.BULK, session -> {});
    }

    /** See {@link org.ferrohsm.store.Stores#hasTables}. */
    public static boolean hasTables(String url) {
        PostgresUrl parsed = PostgresUrl.parse(url);
        try (Session session = connect(parsed)) {
            return Schema.storedFormat(session, parsed) != 0;
        }
    }
}
