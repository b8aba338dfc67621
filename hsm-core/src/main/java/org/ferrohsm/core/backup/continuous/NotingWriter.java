// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.backup.Change;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.ForwardingReader;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/** Wraps a transaction, and collects the changed rows and the new audit records for its change note. */
final class NotingWriter extends ForwardingReader implements StoreWriter {
    /** The most rows in one change note. A transaction that changes more is followed by a full backup. */
    private static final int MOST_ROWS = 20_000;

    final Map<Note.Name, Note.Row> rows = new LinkedHashMap<>();
    final List<AuditRow> records = new ArrayList<>();

    /** Whether the transaction made a change that {@link #rows} does not list, so that a full backup is needed. */
    boolean isIncomplete;

    boolean erases;

    private final StoreWriter tx;

    NotingWriter(StoreWriter tx) {
        super(tx);
        this.tx = tx;
    }

    boolean hasChangedRows() {
        return isIncomplete || !rows.isEmpty();
    }

    /** Adds a changed row to {@code rows}, or updates its hash. New objects stay in the order of their creation. */
    static void add(Map<Note.Name, Note.Row> rows, Note.Row row) {
        if (row.isNew()) {
            rows.remove(row.name());
        }
        rows.merge(row.name(), row, (first, next) -> new Note.Row(next.name(), next.digest(), first.isNew()));
    }

    private void note(Note.Kind kind, UUID scope, String name, Change change, boolean isNew) {
        if (rows.size() < MOST_ROWS) {
            add(rows, new Note.Row(new Note.Name(kind, scope, name), Note.digest(change), isNew));
        } else {
            isIncomplete = true;
        }
    }

    private void note(ObjectRow row, boolean isNew) {
        note(Note.Kind.OBJECT, row.token(), row.id().toString(), new Change.StoredObject(row), isNew);
    }

    private void note(TokenRow row) {
        note(Note.Kind.TOKEN, row.id(), "", new Change.Token(row), false);
    }

    @Override
    public void putEntry(UUID scope, String name, byte[] value) {
        tx.putEntry(scope, name, value);
        if (!EntryKind.belongsToLog(scope, name)) {
            note(Note.Kind.ENTRY, scope, name, new Change.Entry(scope, name, value), false);
        }
    }

    @Override
    public void removeEntry(UUID scope, String name) {
        if (!EntryKind.belongsToLog(scope, name) && tx.entry(scope, name).isPresent()) {
            note(Note.Kind.ENTRY, scope, name, new Change.RemovedEntry(scope, name), false);
        }
        tx.removeEntry(scope, name);
    }

    @Override
    public void erasesSecret() {
        tx.erasesSecret();
        erases = true;
    }

    @Override
    public void insertToken(TokenRow row) {
        tx.insertToken(row);
        note(row);
    }

    @Override
    public void updateToken(TokenRow row) {
        tx.updateToken(row);
        note(row);
    }

    @Override
    public void deleteToken(UUID token) {
        tx.deleteToken(token);
        isIncomplete = true;
    }

    @Override
    public void deleteObjects(UUID token) {
        tx.deleteObjects(token);
        isIncomplete = true;
    }

    @Override
    public void insertObject(ObjectRow row) {
        tx.insertObject(row);
        note(row, true);
    }

    @Override
    public void insertObjects(List<ObjectRow> objects) {
        tx.insertObjects(objects);
        objects.forEach(row -> note(row, true));
    }

    @Override
    public void updateObject(ObjectRow row) {
        tx.updateObject(row);
        note(row, false);
    }

    @Override
    public void rewriteObject(ObjectRow row) {
        tx.rewriteObject(row);
        note(row, false);
    }

    @Override
    public boolean deleteObject(UUID token, UUID object) {
        note(Note.Kind.OBJECT, token, object.toString(), new Change.RemovedObject(token, object), false);
        return tx.deleteObject(token, object);
    }

    @Override
    public void appendAudit(AuditRow row) {
        tx.appendAudit(row);
        records.add(row);
    }

    @Override
    public void startAudit(AuditRow first) {
        tx.startAudit(first);
        records.add(first);
    }

    @Override
    public void dropAudit(long before) {
        tx.dropAudit(before);
    }
}
