// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.support.Rows;
import org.jspecify.annotations.Nullable;

/** The changes of one caller, made while the node holds the store's lock. */
final class PostgresWriter extends PostgresReader implements StoreWriter {
    static final String INSERT_OBJECTS = "INSERT INTO object (token, id, version, private, sealed, " + INDEX_NAMES
            + ") SELECT * FROM unnest(?::uuid[], ?::uuid[], ?::bigint[], ?::boolean[], ?::bytea[]"
            + ", ?::bytea[]".repeat(INDEXES.size()) + ") AS given (owner)";
    private static final String INSERT_FITTING_OBJECTS =
            INSERT_OBJECTS + " WHERE (SELECT true FROM token WHERE token.id = owner) ON CONFLICT DO NOTHING";
    private static final String UPDATE_OBJECT = "UPDATE object SET (version, private, sealed, " + INDEX_NAMES
            + ") = (?, ?, ?" + ", ?::bytea".repeat(INDEXES.size()) + ") WHERE token = ? AND id = ? AND version = ?";

    private final Session session;
    private final WriteBuffer buffer;
    private final long revision;
    private @Nullable StoreException failure;
    private String savepoint = "";
    private boolean hasSavepoint;

    /** Whether the next statement depends on what is in the buffer. */
    private boolean flushFirst;

    private boolean changedLog;
    private boolean changedData;

    PostgresWriter(PostgresUrl url, Session session, WriteBuffer buffer, long revision) {
        super(url);
        this.session = session;
        this.buffer = buffer;
        this.revision = revision;
    }

    /** Sets a savepoint with the first statement, if there ever is one. */
    void useSavepoint(String name) {
        savepoint = name;
    }

    void rollBackToSavepoint() {
        buffer.stored().clear();
        if (hasSavepoint) {
            session.execute("ROLLBACK TO " + savepoint);
        }
    }

    @Override
    long revision() {
        return revision;
    }

    boolean hasChanged() {
        return changedLog || changedData;
    }

    /** Whether more than the audit log has changed. */
    boolean hasChangedData() {
        return changedData;
    }

    /** Throws the first failure again, which the caller's work may have caught. */
    void requireSuccess() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    <T> List<T> send(Duration timeout, String sql, Session.RowMapper<T> mapper, @Nullable Object... parameters) {
        requireOpen();
        requireSuccess();
        List<@Nullable Object> all = new ArrayList<>();
        String before = (savepoint.isEmpty() || hasSavepoint ? "" : "SAVEPOINT " + savepoint + "; ")
                + (flushFirst || buffer.hasObjects() ? buffer.drain(all) : "");
        Collections.addAll(all, parameters);
        hasSavepoint = !savepoint.isEmpty();
        flushFirst = false;
        try {
            return session.query(timeout, before + sql, mapper, all.toArray());
        } catch (StoreException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    RowCache rows(RowKey first) {
        return buffer.stored();
    }

    @Override
    Optional<byte[]> value(RowKey key) {
        requireOpen();
        return buffer.has(key) ? buffer.entry(key) : super.value(key);
    }

    @Override
    public List<String> entryNames(UUID scope) {
        flushFirst = true;
        return super.entryNames(scope);
    }

    @Override
    public OptionalLong lastAudit() {
        requireOpen();
        OptionalLong waiting = buffer.lastRecord();
        return waiting.isPresent() ? waiting : super.lastAudit();
    }

    @Override
    public List<AuditRow> audit(long fromSeq, int limit) {
        flushFirst = true;
        return super.audit(fromSeq, limit);
    }

    @Override
    public void putEntry(UUID scope, String name, byte[] value) {
        makeRoom();
        buffer.put(RowKey.entry(scope, name), Optional.of(value));
        entryChanged(scope, name);
    }

    @Override
    public void removeEntry(UUID scope, String name) {
        RowKey key = RowKey.entry(scope, name);
        makeRoom();
        // Whether the entry exists only matters if nothing else has made this writer's commit necessary.
        if ((RowQuery.belongsToLog(key) ? hasChanged() : changedData)
                || value(key).isPresent()) {
            buffer.put(key, Optional.empty());
            entryChanged(scope, name);
        }
    }

    @Override
    public void insertToken(TokenRow row) {
        Rows.check(row);
        buffer.stored().forget(RowKey.token(row.id()));
        if (change(
                        "INSERT INTO token (id, slot, sealed) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                        row.id(),
                        row.slot(),
                        row.sealed())
                == 0) {
            throw conflict("The id of token " + row.id() + " or its slot " + row.slot() + " is taken.");
        }
    }

    @Override
    public void updateToken(TokenRow row) {
        Rows.check(row);
        buffer.stored().forget(RowKey.token(row.id()));
        if (change("UPDATE token SET sealed = ? WHERE id = ? AND slot = ?", row.sealed(), row.id(), row.slot()) == 0) {
            throw conflict("There is no token " + row.id() + " in slot " + row.slot() + ".");
        }
    }

    @Override
    public void deleteToken(UUID token) {
        flushFirst = true;
        if (change("DELETE FROM token WHERE id = ?", token) > 0) {
            count(Timeouts.BULK, "DELETE FROM entry WHERE scope = ?", token);
            deleteObjects(token);
        }
    }

    @Override
    public void insertObject(ObjectRow row) {
        insertObjects(List.of(row));
    }

    @Override
    public void insertObjects(List<ObjectRow> rows) {
        rows.forEach(row -> Rows.check(row, 1));
        makeRoom();
        boolean canWait = !rows.isEmpty();
        for (ObjectRow row : rows) {
            canWait &= isKnownToFit(row);
            changing(row.token(), row.id());
        }
        if (canWait) {
            rows.forEach(buffer::insert);
            changedData = true;
        } else if (change(INSERT_FITTING_OBJECTS, columns(rows).toArray()) != rows.size()) {
            throw conflict("A new object already exists, or there is no token "
                    + rows.get(0).token() + ".");
        }
    }

    /** Whether the transaction has seen that the token exists, and that the object does not. */
    private boolean isKnownToFit(ObjectRow row) {
        return buffer.stored().lacks(RowKey.version(row.token(), row.id()))
                && buffer.stored().ifFetched(RowKey.token(row.token())).isPresent();
    }

    /** The parameters of {@link #INSERT_OBJECTS}. */
    static List<Object> columns(List<ObjectRow> rows) {
        List<Object> columns = new ArrayList<>();
        columns.add(rows.stream().map(row -> row.token().toString()).toArray(String[]::new));
        columns.add(rows.stream().map(row -> row.id().toString()).toArray(String[]::new));
        columns.add(rows.stream().mapToLong(ObjectRow::version).toArray());
        columns.add(rows.stream().map(ObjectRow::isPrivate).toArray(Boolean[]::new));
        columns.add(rows.stream().map(ObjectRow::sealed).toArray(byte[][]::new));
        for (IndexColumn column : INDEXES) {
            columns.add(rows.stream().map(row -> row.indexes().get(column)).toArray(byte[][]::new));
        }
        return columns;
    }

    @Override
    public void updateObject(ObjectRow row) {
        Rows.check(row, 2);
        replaceObject(row, row.version() - 1);
    }

    @Override
    public void rewriteObject(ObjectRow row) {
        Rows.check(row, 1);
        replaceObject(row, row.version());
    }

    private void replaceObject(ObjectRow row, long storedVersion) {
        changing(row.token(), row.id());
        List<@Nullable Object> parameters = new ArrayList<>();
        Collections.addAll(parameters, row.version(), row.isPrivate(), row.sealed());
        INDEXES.forEach(column -> parameters.add(row.indexes().get(column)));
        Collections.addAll(parameters, row.token(), row.id(), storedVersion);
        if (change(UPDATE_OBJECT, parameters.toArray()) == 0) {
            throw conflict("There is no object " + row.id() + " of version " + storedVersion + ".");
        }
    }

    @Override
    public boolean deleteObject(UUID token, UUID object) {
        changing(token, object);
        return change("DELETE FROM object WHERE token = ? AND id = ?", token, object) > 0;
    }

    @Override
    public void deleteObjects(UUID token) {
        requireUsableObjects();
        buffer.stored().clear();
        changedData |= count(Timeouts.BULK, "DELETE FROM object WHERE token = ?", token) > 0;
    }

    @Override
    public void appendAudit(AuditRow row) {
        Rows.check(row);
        makeRoom();
        long nextRecord = lastAudit().orElse(-1) + 1;
        if (row.seq() != nextRecord) {
            throw conflict("The next audit record is number " + nextRecord + ", not " + row.seq() + ".");
        }
        buffer.append(row);

        changedLog = true;
    }

    @Override
    public void startAudit(AuditRow first) {
        if (lastAudit().isPresent()) {
            throw conflict("The audit log already has records.");
        }
        Rows.check(first);
        buffer.append(first);
        changedLog = true;
    }

    @Override
    public void dropAudit(long before) {
        long end = Math.min(before, lastAudit().orElse(0));
        flushFirst = true;
        changedLog |= count(Timeouts.STATEMENT, "DELETE FROM audit WHERE seq < ?", end) > 0;
    }

    private void changing(UUID token, UUID object) {
        requireUsableObjects();
        buffer.stored().forget(RowKey.version(token, object));
    }

    private void makeRoom() {
        requireOpen();
        if (buffer.isFull()) {
            flushFirst = true;
            send(Timeouts.STATEMENT, "", row -> true);
        }
    }

    private void entryChanged(UUID scope, String name) {
        if (EntryKind.belongsToLog(scope, name)) {
            changedLog = true;
        } else {
            changedData = true;
        }
    }

    private long change(String sql, @Nullable Object... parameters) {
        long rows = count(Timeouts.STATEMENT, sql, parameters);
        changedData |= rows > 0;
        return rows;
    }

    private long count(Duration timeout, String sql, @Nullable Object... parameters) {
        return send(
                        timeout,
                        "WITH changed AS (" + sql + " RETURNING 1) SELECT count(*) FROM changed",
                        row -> row.getLong(1),
                        parameters)
                .get(0);
    }

    private StoreException conflict(String message) {
        failure = new StoreConflictException(message);
        return failure;
    }
}
