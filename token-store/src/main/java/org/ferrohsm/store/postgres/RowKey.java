// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.entry.EntryKind;

/** Names a small value that most transactions read. Values of all kinds are bytes, so that one query can fetch any mixture. */
record RowKey(Kind kind, UUID scope, String name) {
    enum Kind {
        ENTRY("value FROM entry WHERE scope = k.scope AND name = k.name"),
        TOKEN("int4send(slot) || sealed FROM token WHERE id = k.scope"),
        OBJECT_VERSION("int8send(version) FROM object WHERE token = k.scope AND id = k.name::uuid"),
        LAST_AUDIT("int8send(seq) FROM audit ORDER BY seq DESC LIMIT 1");

        private final String subquery;
        private final String query;

        Kind(String selection) {
            subquery = "(SELECT " + selection + ")";
            query = "SELECT " + subquery + " FROM (SELECT ?::uuid, ?::text) AS k (scope, name)";
        }
    }

    static final RowKey LAST_AUDIT = new RowKey(Kind.LAST_AUDIT, Scopes.STORE, "");

    private static final String MIXTURE = "SELECT CASE k.kind"
            + Stream.of(Kind.values())
                    .map(kind -> " WHEN '" + kind + "' THEN " + kind.subquery)
                    .collect(Collectors.joining())
            + " END FROM unnest(?::text[], ?::uuid[], ?::text[]) WITH ORDINALITY AS k (kind, scope, name, place) ORDER BY place";

    static RowKey entry(UUID scope, String name) {
        return new RowKey(Kind.ENTRY, scope, name);
    }

    static RowKey token(UUID token) {
        return new RowKey(Kind.TOKEN, token, "");
    }

    static RowKey version(UUID token, UUID object) {
        return new RowKey(Kind.OBJECT_VERSION, token, object.toString());
    }

    /** Whether it can change while the revision stays the same. */
    boolean belongsToLog() {
        return kind == Kind.LAST_AUDIT || EntryKind.belongsToLog(scope, name);
    }

    /** The values of {@code keys}, in their order and in one round trip. */
    static List<Optional<byte[]>> fetch(PostgresReader reader, List<RowKey> keys) {
        Session.RowMapper<Optional<byte[]>> value = row -> Optional.ofNullable(row.getBytes(1));
        RowKey first = keys.get(0);
        return keys.size() == 1
                ? reader.send(Timeouts.STATEMENT, first.kind.query, value, first.scope, first.name)
                : reader.send(
                        Timeouts.STATEMENT,
                        MIXTURE,
                        value,
                        keys.stream().map(key -> key.kind.name()).toArray(String[]::new),
                        keys.stream().map(key -> key.scope.toString()).toArray(String[]::new),
                        keys.stream().map(RowKey::name).toArray(String[]::new));
    }
}
