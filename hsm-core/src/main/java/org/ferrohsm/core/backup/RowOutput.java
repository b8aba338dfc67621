// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.jspecify.annotations.Nullable;

/** Serializes the rows of a store, followed by its audit log. {@link RowInput} reads them. */
final class RowOutput {
    static final int END = 0;
    static final int ENTRY = 1;
    static final int TOKEN = 2;
    static final int OBJECT = 3;
    static final int LOG = 4;
    static final int RECORD = 5;
    static final int REMOVED_ENTRY = 6;
    static final int REMOVED_OBJECT = 7;

    private final DataOutputStream out;
    private final Progress progress;
    private long total;
    private long done;

    RowOutput(OutputStream out, Progress progress) {
        this.out = new DataOutputStream(out);
        this.progress = progress;
    }

    /**
     * Writes the content of a full backup: the store's entries, each token with its entries and objects, and the audit
     * log.
     *
     * @param log the audit log in the same snapshot as {@code tx}
     */
    BackupContents write(StoreReader tx, AuditSource log) throws IOException {
        List<TokenRow> tokens = tx.tokens();
        long objects = 0;
        for (TokenRow token : tokens) {
            objects += tx.countObjects(token.id());
        }
        total = tokens.size() + objects + tx.lastAudit().orElse(-1) + 1 - Segments.first(tx);
        entries(tx, Scopes.STORE);
        for (TokenRow token : tokens) {
            token(tx, token);
        }
        long rows = done;
        log(log);
        out.flush();
        return new BackupContents(tokens.size(), objects, done - rows);
    }

    void write(Increment increment) throws IOException {
        for (Change change : increment.changes()) {
            if (change instanceof Change.Entry entry) {
                entry(entry.scope(), entry.name(), entry.value());
            } else if (change instanceof Change.Token token) {
                token(token.row());
            } else if (change instanceof Change.StoredObject object) {
                object(object.row());
            } else if (change instanceof Change.RemovedEntry entry) {
                out.writeByte(REMOVED_ENTRY);
                id(entry.scope());
                bytes(entry.name().getBytes(StandardCharsets.UTF_8));
            } else if (change instanceof Change.RemovedObject object) {
                out.writeByte(REMOVED_OBJECT);
                id(object.token());
                id(object.id());
            }
        }
        beginLog(increment.header().log(), increment.checkpoint());
        for (AuditRow row : increment.records()) {
            record(row);
        }
        end(increment.head());
    }

    private void entries(StoreReader tx, UUID scope) throws IOException {
        for (String name : tx.entryNames(scope)) {

            if (!EntryKind.belongsToLog(scope, name)) {
                entry(scope, name, tx.entry(scope, name).orElseThrow());
            }
        }
    }

    private void entry(UUID scope, String name, byte[] value) throws IOException {
        out.writeByte(ENTRY);
        id(scope);
        bytes(name.getBytes(StandardCharsets.UTF_8));
        bytes(value);
    }

    private void token(TokenRow token) throws IOException {
        out.writeByte(TOKEN);
        id(token.id());
        out.writeInt(token.slot());
        bytes(token.sealed());
        step();
    }

    private void token(StoreReader tx, TokenRow token) throws IOException {
        token(token);
        entries(tx, token.id());
        tx.forEachObject(token.id(), row -> {
            try {
                object(row);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void object(ObjectRow row) throws IOException {
        out.writeByte(OBJECT);
        id(row.token());
        id(row.id());
        out.writeLong(row.version());
        out.writeBoolean(row.isPrivate());
        bytes(row.sealed());
        for (IndexColumn column : IndexColumn.values()) {
            byte[] value = row.indexes().get(column);
            out.writeBoolean(value != null);
            if (value != null) {
                bytes(value);
            }
        }
        step();
    }

    private void log(AuditSource log) throws IOException {
        beginLog(log.claimedLog(), log.checkpoint());
        for (AuditRow row = log.next(); row != null; row = log.next()) {
            record(row);
        }
        end(log.end().head());
    }

    private void beginLog(@Nullable UUID id, @Nullable String checkpoint) throws IOException {
        out.writeByte(LOG);
        id(id == null ? Scopes.STORE : id);
        bytes(checkpoint == null ? new byte[0] : checkpoint.getBytes(StandardCharsets.UTF_8));
    }

    private void record(AuditRow row) throws IOException {
        out.writeByte(RECORD);
        out.writeLong(row.seq());
        bytes(row.record());
        bytes(row.mac());
        step();
    }

    private void end(byte @Nullable [] head) throws IOException {
        out.writeByte(END);
        bytes(head == null ? new byte[0] : head);
    }

    private void id(UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private void bytes(byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    private void step() {
        progress.at(++done, total);
    }
}
