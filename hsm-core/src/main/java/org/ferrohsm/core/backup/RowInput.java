// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenRow;
import org.jspecify.annotations.Nullable;

/** Reads what {@link RowOutput} wrote: first the store's rows, then the audit log. */
final class RowInput implements AuditSource {
    private final DataInputStream in;
    private @Nullable UUID log;
    private @Nullable String checkpoint;
    private byte @Nullable [] head;
    private boolean ended;

    RowInput(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /** Passes the rows of a full backup to {@code sink}, and stops where the audit log begins. */
    void rows(RowSink sink) throws IOException {
        for (int kind = in.readUnsignedByte(); kind != RowOutput.LOG; kind = in.readUnsignedByte()) {
            switch (kind) {
                case RowOutput.ENTRY -> sink.entry(id(), text(), bytes());
                case RowOutput.TOKEN -> sink.token(new TokenRow(id(), in.readInt(), bytes()));
                case RowOutput.OBJECT -> sink.object(object());
                default -> throw unknown(kind);
            }
        }
        beginLog();
    }

    /** Passes the changed and removed rows of an increment to {@code sink}, and stops where the audit log begins. */
    void changes(Consumer<Change> sink) throws IOException {
        for (int kind = in.readUnsignedByte(); kind != RowOutput.LOG; kind = in.readUnsignedByte()) {
            sink.accept(
                    switch (kind) {
                        case RowOutput.ENTRY -> new Change.Entry(id(), text(), bytes());
                        case RowOutput.TOKEN -> new Change.Token(new TokenRow(id(), in.readInt(), bytes()));
                        case RowOutput.OBJECT -> new Change.StoredObject(object());
                        case RowOutput.REMOVED_ENTRY -> new Change.RemovedEntry(id(), text());
                        case RowOutput.REMOVED_OBJECT -> new Change.RemovedObject(id(), id());
                        default -> throw unknown(kind);
                    });
        }
        beginLog();
    }

    private void beginLog() throws IOException {
        log = id();
        String text = text();
        checkpoint = text.isEmpty() ? null : text;
    }

    private ObjectRow object() throws IOException {
        UUID token = id();
        UUID id = id();
        long version = in.readLong();
        boolean isPrivate = in.readBoolean();
        byte[] sealed = bytes();
        Map<IndexColumn, byte[]> indexes = new EnumMap<>(IndexColumn.class);
        for (IndexColumn column : IndexColumn.values()) {
            if (in.readBoolean()) {
                indexes.put(column, bytes());
            }
        }
        return new ObjectRow(token, id, version, isPrivate, sealed, indexes);
    }

    @Override
    public @Nullable UUID claimedLog() {
        return log;
    }

    @Override
    public @Nullable String checkpoint() {
        return checkpoint;
    }

    @Override
    public @Nullable AuditRow next() {
        if (ended) {
            return null;
        }
        try {
            int kind = in.readUnsignedByte();
            if (kind == RowOutput.RECORD) {
                return new AuditRow(in.readLong(), bytes(), bytes());
            }
            if (kind != RowOutput.END) {
                throw unknown(kind);
            }
            head = bytes();
            ended = true;
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public End end() {
        return new End(head, null);
    }

    /** Ends the reading, but leaves the underlying stream open. */
    @Override
    public void close() {
        ended = true;
    }

    private UUID id() throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    private String text() throws IOException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    private byte[] bytes() throws IOException {
        int length = in.readInt();
        byte[] value = in.readNBytes(Math.max(0, length));
        if (value.length != length) {
            throw new EOFException("a field of " + length + " bytes has only " + value.length);
        }
        return value;
    }

    private static HsmException unknown(int kind) {
        return Fault.DATA_INVALID.because(
                "the backup has rows of kind " + kind + ", which this version does not know: use a newer one");
    }
}
