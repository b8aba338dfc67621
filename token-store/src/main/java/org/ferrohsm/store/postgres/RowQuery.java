// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.RowKey.Kind;
import org.ferrohsm.store.entry.EntryKind;

/**
 * One query for the values of {@code keys}, in their order. Values of all kinds are bytes, so that it can fetch any mixture. Only the
 * first value is certain to be whole: another is cut off if it is not {@linkplain #isSmall small}.
 */
record RowQuery(List<RowKey> keys) {
    private static final int SMALL = 16_384;
    private static final int TAIL = 4;

    private static final Map<Kind, String> SINGLE = Stream.of(Kind.values())
            .collect(Collectors.toMap(
                    kind -> kind,
                    kind -> "SELECT " + subquery(kind)
                            + " FROM (SELECT ?::uuid, ?::text, 1) AS k (scope, name, place)"));

    private static final String MIXTURE = "SELECT CASE k.kind"
            + Stream.of(Kind.values())
                    .map(kind -> " WHEN '" + kind + "' THEN " + subquery(kind))
                    .collect(Collectors.joining())
            + " END FROM unnest(?::text[], ?::uuid[], ?::text[]) WITH ORDINALITY AS k (kind, scope, name, place) ORDER BY place";

    private static String subquery(Kind kind) {
        return "(SELECT "
                + switch (kind) {
                    case ENTRY ->
                        "CASE k.place WHEN 1 THEN value ELSE substr(value, 1, " + (SMALL + 1)
                                + ") END FROM entry WHERE scope = k.scope AND name = k.name";
                    case TOKEN -> "int4send(slot) || sealed FROM token WHERE id = k.scope";
                    case OBJECT_VERSION -> "int8send(version) FROM object WHERE token = k.scope AND id = k.name::uuid";
                    case LAST_AUDIT -> "int8send(seq) FROM audit ORDER BY seq DESC LIMIT 1";
                    case AUDIT_TAIL ->
                        "string_agg(int8send(seq) || int4send(length(record)) || record || int4send(length(mac)) || mac,"
                                + " '') FROM (SELECT * FROM audit ORDER BY seq DESC LIMIT " + TAIL
                                + ") AS tail";
                }
                + ")";
    }

    /** Whether a value can change while the revision stays the same. */
    static boolean belongsToLog(RowKey key) {
        return key.kind() == Kind.LAST_AUDIT
                || key.kind() == Kind.AUDIT_TAIL
                || EntryKind.belongsToLog(key.scope(), key.name());
    }

    static boolean isSmall(Optional<byte[]> value) {
        return value.isEmpty() || value.get().length <= SMALL;
    }

    /** The records in the value of {@link RowKey#AUDIT_TAIL}, oldest first. */
    static List<AuditRow> records(byte[] tail) {
        List<AuditRow> rows = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(tail); in.hasRemaining(); ) {
            rows.add(new AuditRow(in.getLong(), bytes(in), bytes(in)));
        }
        rows.sort(Comparator.comparingLong(AuditRow::seq));
        return rows;
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    String sql() {
        return keys.size() == 1 ? Objects.requireNonNull(SINGLE.get(keys.get(0).kind())) : MIXTURE;
    }

    Object[] parameters() {
        return keys.size() == 1
                ? new Object[] {keys.get(0).scope(), keys.get(0).name()}
                : new Object[] {
                    keys.stream().map(key -> key.kind().name()).toArray(String[]::new),
                    keys.stream().map(key -> key.scope().toString()).toArray(String[]::new),
                    keys.stream().map(RowKey::name).toArray(String[]::new)
                };
    }

    static Optional<byte[]> value(ResultSet row) throws SQLException {
        return Optional.ofNullable(row.getBytes(1));
    }

    List<Optional<byte[]>> send(PostgresReader reader) {
        return reader.send(Timeouts.STATEMENT, sql(), RowQuery::value, parameters());
    }
}
