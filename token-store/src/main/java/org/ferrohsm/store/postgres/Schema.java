// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.ferrohsm.store.api.Migration;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;

/**
 * The tables, and the steps that lead from an empty database to them. A released step never changes.
 *
 * @param steps the step at index n turns format n into format n + 1
 */
record Schema(List<String> steps) {
    /** "FHSM": the advisory lock that every session of a node shares. */
    static final int IN_USE = 0x4648534D;

    private static final int MIGRATING = IN_USE + 1;

    /** Indexes are partial so that the planner can only use them for the queries that name their column. */
    static final Schema CURRENT = new Schema(List.of(
            """
            CREATE TABLE state (
                one boolean PRIMARY KEY DEFAULT true CHECK (one),
                format int NOT NULL DEFAULT 0,
                instance uuid NOT NULL DEFAULT gen_random_uuid(),
                commits bigint NOT NULL DEFAULT 0,
                last_commit bigint NOT NULL DEFAULT 0,
                last_change bigint NOT NULL DEFAULT 0,
                lost boolean NOT NULL DEFAULT false
            ) WITH (fillfactor = 10, vacuum_truncate = false);
            INSERT INTO state DEFAULT VALUES;
            CREATE TABLE heartbeat (one boolean PRIMARY KEY DEFAULT true CHECK (one), server bigint)
                WITH (fillfactor = 10, vacuum_truncate = false);
            INSERT INTO heartbeat DEFAULT VALUES;
            CREATE TABLE recent_commit (slot int PRIMARY KEY, id bigint NOT NULL) WITH (fillfactor = 70);
            INSERT INTO recent_commit VALUES (0, 0);
            CREATE TABLE entry (scope uuid, name text COLLATE "C", value bytea NOT NULL, PRIMARY KEY (scope, name))
                WITH (fillfactor = 70);
            CREATE TABLE token (id uuid PRIMARY KEY, slot int NOT NULL UNIQUE CHECK (slot >= 0), sealed bytea NOT NULL);
            CREATE TABLE object (
                position bigint GENERATED ALWAYS AS IDENTITY,
                version bigint NOT NULL CHECK (version > 0),
                token uuid,
                id uuid,
                private boolean NOT NULL,
                key_id bytea,
                label bytea,
                subject bytea,
                key_type bytea,
                object_class bytea,
                sealed bytea NOT NULL,
                PRIMARY KEY (token, id)
            );
            CREATE INDEX ON object (token, position) WHERE position > 0;
            CREATE INDEX ON object (token, key_id, position) WHERE key_id IS NOT NULL;
            CREATE INDEX ON object (token, label, position) WHERE label IS NOT NULL;
            CREATE INDEX ON object (token, subject, position) WHERE subject IS NOT NULL;
            CREATE INDEX ON object (token, key_type, position) WHERE key_type IS NOT NULL;
            CREATE INDEX ON object (token, object_class, position) WHERE object_class IS NOT NULL;
            CREATE TABLE audit (seq bigint PRIMARY KEY CHECK (seq >= 0), record bytea NOT NULL, mac bytea NOT NULL)""",
            // Format 2 has the same tables. Its number keeps the nodes of release 1 out, and the first node migrates
            // the tokens.
            "SELECT 2"));

    int format() {
        return steps.size();
    }

    /** The format in the database, 0 if it has no store. */
    static int storedFormat(Session session, PostgresUrl url) {
        return exists(session, "pg_tables WHERE schemaname = ? AND tablename = 'state'", url)
                ? session.one(
                        Timeouts.STATEMENT, "SELECT format FROM \"" + url.schema() + "\".state", row -> row.getInt(1))
                : 0;
    }

    void requireFormat(int stored, String host) {
        if (stored == 0) {
            throw PostgresFaults.refusal(host, "no longer has the store; see docs/runbooks/lost-database.md");
        }
        if (stored != format()) {
            throw PostgresFaults.refusal(
                    host,
                    "has a store in format " + stored + ", and this FerroHSM uses format " + format()
                            + (stored > format()
                                    ? "; upgrade FerroHSM"
                                    : "; stop all nodes and run `ferrohsm store migrate`"));
        }
    }

    /**
     * Applies all missing steps in one transaction. After a failure the caller has to close the session.
     *
     * @param beforeUpgrade says whether to change a store that already exists
     */
    Migration migrate(Session session, PostgresUrl url, BooleanSupplier beforeUpgrade) {
        session.execute("BEGIN; SELECT pg_advisory_xact_lock(?, hashtext(?))", MIGRATING, url.schema());
        int stored = storedFormat(session, url);
        if (stored >= format()) {
            requireFormat(stored, session.host());
        } else {
            if (stored > 0) {
                if (!beforeUpgrade.getAsBoolean()) {
                    session.execute("ROLLBACK");
                    return new Migration(stored, stored);
                }
                excludeNodes(session, url);
            } else if (!exists(session, "pg_namespace WHERE nspname = ?", url)) {
                session.execute("CREATE SCHEMA \"" + url.schema() + "\"");
            }
            steps.subList(stored, format()).forEach(step -> session.query(Timeouts.BULK, step, row -> true));
            session.execute(
                    "UPDATE state SET format = ?; UPDATE heartbeat SET server = coalesce(server, ?)",
                    format(),
                    session.server());
        }
        session.execute("COMMIT");
        return new Migration(stored, format());
    }

    /** Keeps nodes out until the transaction ends, and fails if one is connected. */
    static void excludeNodes(Session session, PostgresUrl url) {
        try {
            session.execute(
                    "SET LOCAL lock_timeout = '1s'; SELECT pg_advisory_xact_lock(?, hashtext(?))",
                    IN_USE,
                    url.schema());
        } catch (StoreException e) {
            if (e.kind() != Kind.BUSY) {
                throw e;
            }
            session.execute("ROLLBACK");
            throw new StoreException(
                    Kind.BUSY,
                    "The store " + url.text() + " is in use; stop these nodes: "
                            + String.join(", ", PostgresMaintenance.otherNodes(session, url)),
                    e);
        }
    }

    /** Gives a role what a node needs, which does not include changing or deleting audit records. */
    static void grant(Session session, PostgresUrl url, String role) {
        if (!hasRole(session, role)) {
            throw PostgresFaults.refusal(
                    session.host(), "has no role named " + role + "; create it first, or add --create-role");
        }
        session.execute("""
                GRANT USAGE ON SCHEMA "%1$s" TO "%2$s";
                GRANT SELECT, UPDATE ON state, heartbeat TO "%2$s";
                GRANT SELECT, INSERT, UPDATE, DELETE ON recent_commit, entry, token, object TO "%2$s";
                GRANT SELECT, INSERT ON audit TO "%2$s";""".formatted(url.schema(), role.replace("\"", "\"\"")));
    }

    static boolean hasRole(Session session, String role) {
        return !session.query(Timeouts.STATEMENT, "SELECT FROM pg_roles WHERE rolname = ?", row -> true, role)
                .isEmpty();
    }

    private static boolean exists(Session session, String rows, PostgresUrl url) {
        return !session.query(Timeouts.STATEMENT, "SELECT FROM " + rows, row -> true, url.schema())
                .isEmpty();
    }
}
