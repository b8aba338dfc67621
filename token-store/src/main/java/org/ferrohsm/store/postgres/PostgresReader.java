// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.support.Rows;
import org.jspecify.annotations.Nullable;

/** The reads of one transaction. */
abstract class PostgresReader implements StoreReader {
    /** The index columns, the most selective first. */
    static final List<IndexColumn> INDEXES = List.of(
            IndexColumn.ID, IndexColumn.LABEL, IndexColumn.SUBJECT, IndexColumn.KEY_TYPE, IndexColumn.OBJECT_CLASS);

    static final String INDEX_NAMES = INDEXES.stream().map(PostgresReader::name).collect(Collectors.joining(", "));

    private static final int PAGE = 500;
    private static final String OBJECT =
            "SELECT id, version, private, sealed, " + INDEX_NAMES + " FROM object WHERE token = ? AND id = ?";

    /** Leaves out the contents of large objects, so that a page always fits in memory. */
    private static final String OBJECTS =
            "SELECT id, version, private, CASE WHEN length(sealed) <= 16384 THEN sealed END, " + INDEX_NAMES
                    + ", position FROM object WHERE token = ? AND position > 0 AND position > ? ORDER BY position LIMIT "
                    + PAGE;

    private record Listed(long position, UUID id, Optional<ObjectRow> row) {}

    private final PostgresUrl url;
    private boolean ended;

    PostgresReader(PostgresUrl url) {
        this.url = url;
    }

    /** The revision that this transaction started from. */
    abstract long revision();

    /** Sends a statement in this transaction. */
    abstract <T> List<T> send(
            Duration timeout, String sql, Session.RowMapper<T> mapper, @Nullable Object... parameters);

    final void end() {
        ended = true;
    }

    final void requireOpen() {
        if (ended) {
            throw new IllegalStateException("The transaction of this reader or writer has ended.");
        }
    }

    /** A store that has lost commits may hold destroyed keys. Only a backup, which visits all objects, can read them. */
    final void requireUsableObjects() {
        if (url.acceptsLoss()) {
            throw new StoreException(
                    StoreException.Kind.INACCESSIBLE,
                    "With accept-loss=true the store can only be backed up, because destroyed keys may be back; follow docs/runbooks/lost-database.md",
                    null);
        }
    }

    /** Whether all answers so far are from one state of the store. */
    boolean isConsistent() {
        return true;
    }

    /** Where the values of this transaction are kept. {@code first} is about to be read. */
    abstract RowCache rows(RowKey first);

    /** Whether a value can come from there. */
    boolean isCached(RowKey key) {
        return true;
    }

    Optional<byte[]> value(RowKey key) {
        requireOpen();
        return isCached(key)
                ? rows(key).get(key, this)
                : new RowQuery(List.of(key)).send(this).get(0);
    }

    @Override
    public final void prefetch(Supplier<List<RowKey>> rows) {
        requireOpen();
        List<RowKey> keys = rows.get();
        if (!keys.isEmpty() && keys.stream().allMatch(this::isCached)) {
            rows(keys.get(0)).prefetch(keys, this);
        }
    }

    @Override
    public Optional<byte[]> entry(UUID scope, String name) {
        return value(RowKey.entry(scope, name));
    }

    @Override
    public List<String> entryNames(UUID scope) {
        return send(
                Timeouts.BULK, "SELECT name FROM entry WHERE scope = ? ORDER BY name", row -> row.getString(1), scope);
    }

    @Override
    public List<TokenRow> tokens() {
        return all("SELECT id, slot, sealed FROM token ORDER BY slot", PostgresReader::tokenRow);
    }

    @Override
    public Optional<TokenRow> token(UUID token) {
        return value(RowKey.token(token))
                .map(bytes -> new TokenRow(
                        token,
                        ByteBuffer.wrap(bytes).getInt(),
                        Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)));
    }

    @Override
    public Optional<ObjectRow> object(UUID token, UUID object) {
        requireUsableObjects();
        return wholeObject(token, object);
    }

    private Optional<ObjectRow> wholeObject(UUID token, UUID object) {
        return all(OBJECT, row -> objectRow(token, row), token, object).stream().findFirst();
    }

    @Override
    public OptionalLong objectVersion(UUID token, UUID object) {
        return number(RowKey.version(token, object));
    }

    @Override
    public List<ObjectPosition> findObjects(UUID token, Map<IndexColumn, byte[]> equals, long after, int limit) {
        Rows.checkPage(after, limit);
        requireUsableObjects();
        StringBuilder sql = new StringBuilder("SELECT position, id, version, private FROM object WHERE token = ?");
        List<Object> parameters = new ArrayList<>(List.of(token));
        for (IndexColumn column : INDEXES) {
            byte[] value = equals.get(column);
            if (value != null) {
                // No index serves the second form, which leaves the planner the most selective one.
                sql.append(" AND ")
                        .append(name(column))
                        .append(parameters.size() == 1 ? " = ?" : " IS NOT DISTINCT FROM ?");
                parameters.add(value);
            }
        }
        // Callers use only a few limits, and a constant saves the server some work at every run.
        sql.append(equals.isEmpty() ? " AND position > 0" : "")
                .append(" AND position > ? ORDER BY position LIMIT ")
                .append(limit);
        parameters.add(after);
        return all(
                sql.toString(),
                row -> new ObjectPosition(
                        row.getLong(1), row.getObject(2, UUID.class), row.getLong(3), row.getBoolean(4)),
                parameters.toArray());
    }

    @Override
    public void forEachObject(UUID token, Consumer<ObjectRow> visitor) {
        Session.RowMapper<Listed> listed = row -> new Listed(
                row.getLong("position"),
                row.getObject(1, UUID.class),
                row.getBytes(4) == null ? Optional.empty() : Optional.of(objectRow(token, row)));
        long after = 0;
        List<Listed> page;
        do {
            page = all(OBJECTS, listed, token, after);
            for (Listed each : page) {
                after = each.position;
                each.row.or(() -> wholeObject(token, each.id)).ifPresent(visitor);
            }
        } while (page.size() == PAGE);
    }

    @Override
    public long countObjects(UUID token) {
        return send(
                        Timeouts.BULK,
                        "SELECT count(*) FROM object WHERE token = ? AND position > 0",
                        row -> row.getLong(1),
                        token)
                .get(0);
    }

    @Override
    public OptionalLong lastAudit() {
        return number(RowKey.LAST_AUDIT);
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        Rows.checkPage(fromSeq, limit);
        return all(
                "SELECT seq, record, mac FROM audit WHERE seq >= ? ORDER BY seq LIMIT ?",
                row -> new AuditRow(row.getLong(1), row.getBytes(2), row.getBytes(3)),
                fromSeq,
                limit);
    }

    private <T> List<T> all(String sql, Session.RowMapper<T> mapper, Object... parameters) {
        return send(Timeouts.STATEMENT, sql, mapper, parameters);
    }

    private OptionalLong number(RowKey key) {
        return value(key)
                .map(bytes -> OptionalLong.of(ByteBuffer.wrap(bytes).getLong()))
                .orElse(OptionalLong.empty());
    }

    private static String name(IndexColumn column) {
        return column == IndexColumn.ID ? "key_id" : column.name().toLowerCase(Locale.ROOT);
    }

    private static TokenRow tokenRow(ResultSet row) throws SQLException {
        return new TokenRow(row.getObject(1, UUID.class), row.getInt(2), row.getBytes(3));
    }

    private static ObjectRow objectRow(UUID token, ResultSet row) throws SQLException {
        Map<IndexColumn, byte[]> indexes = new EnumMap<>(IndexColumn.class);
        for (int i = 0; i < INDEXES.size(); i++) {
            byte[] value = row.getBytes(5 + i);
            if (value != null) {
                indexes.put(INDEXES.get(i), value);
            }
        }
        return new ObjectRow(
                token, row.getObject(1, UUID.class), row.getLong(2), row.getBoolean(3), row.getBytes(4), indexes);
    }
}
