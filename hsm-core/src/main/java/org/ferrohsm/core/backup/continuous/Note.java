// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.ferrohsm.core.backup.Change;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * A change note: the names of the rows that one transaction changed, and the range of audit records that it wrote.
 * Increments are built from change notes.
 *
 * <p>It has a hash of each row instead of the content. So it keeps no secret that was later erased, and the sender
 * still notices if a row was changed directly in the database.
 */
record Note(UUID journal, long firstRecord, long endRecord, List<Row> rows) implements StateEntries.Encodable {
    /** The kinds of row, in the order in which an increment contains them. */
    enum Kind {
        TOKEN,
        ENTRY,
        OBJECT
    }

    /** Identifies a row. {@code name} is an entry's name, an object's id, or empty for a token. */
    record Name(Kind kind, UUID scope, String name) {
        /** Reads the row's current content from the store. A missing entry or object is returned as a removal. */
        Change read(StoreReader tx) {
            return switch (kind) {
                case TOKEN -> new Change.Token(tx.token(scope).orElseGet(() -> new TokenRow(scope, 0, new byte[0])));
                case ENTRY ->
                    tx.entry(scope, name)
                            .<Change>map(value -> new Change.Entry(scope, name, value))
                            .orElseGet(() -> new Change.RemovedEntry(scope, name));
                case OBJECT ->
                    tx.object(scope, UUID.fromString(name))
                            .<Change>map(Change.StoredObject::new)
                            .orElseGet(() -> new Change.RemovedObject(scope, UUID.fromString(name)));
            };
        }
    }

    /**
     * One changed row, with the hash of its new content.
     *
     * @param isNew whether it is a new object, which comes last in its token's order of objects
     */
    record Row(Name name, Digest digest, boolean isNew) implements StateEntries.Encodable {
        @Override
        public void write(DataOutput out) throws IOException {
            out.writeUTF(name.kind.name());
            StateEntries.write(out, name.scope);
            out.writeUTF(name.name);
            digest.write(out);
            out.writeBoolean(isNew);
        }

        static Row read(DataInput in) throws IOException {
            Name name = new Name(Kind.valueOf(in.readUTF()), StateEntries.uuid(in), in.readUTF());
            return new Row(name, Digest.read(in), in.readBoolean());
        }
    }

    static Digest digest(Change change) {
        if (change instanceof Change.Entry entry) {
            return Digest.of(entry.value());
        }
        if (change instanceof Change.Token token) {
            return Digest.of(
                    Binding.of("token").with(token.row().slot()).bytes(),
                    token.row().sealed());
        }
        if (change instanceof Change.StoredObject object) {
            ObjectRow row = object.row();
            Binding fields = Binding.of("object").with(row.version()).with(row.isPrivate());
            for (IndexColumn column : IndexColumn.values()) {
                fields.with(row.indexes().containsKey(column))
                        .with(row.indexes().getOrDefault(column, new byte[0]));
            }
            return Digest.of(fields.bytes(), row.sealed());
        }
        return Digest.NONE;
    }

    static Optional<Note> load(StateEntries entries, StoreReader tx, Journal journal, long number) {
        return entries.load(tx, entry(number)).filter(note -> note.journal.equals(journal.id));
    }

    /** Tells the store that the change notes from {@code first} to {@code last}, inclusive, will be loaded. */
    static void prefetch(StoreReader tx, long first, long last) {
        tx.prefetch(() -> LongStream.rangeClosed(first, last)
                .mapToObj(number -> entry(number).key())
                .toList());
    }

    void save(StateEntries entries, StoreWriter tx, long number) {
        entries.save(tx, entry(number), this);
    }

    static void remove(StoreWriter tx, long number) {
        entry(number).remove(tx);
    }

    private static StoreEntry<Note> entry(long number) {
        return EntryKind.CHANGE_NOTE.inStore(number).as(StateEntries.codec(note -> note, Note::read));
    }

    private static Note read(DataInput in) throws IOException {
        return new Note(StateEntries.uuid(in), in.readLong(), in.readLong(), StateEntries.list(in, Row::read));
    }

    @Override
    public void write(DataOutput out) throws IOException {
        StateEntries.write(out, journal);
        out.writeLong(firstRecord);
        out.writeLong(endRecord);
        StateEntries.write(out, rows);
    }
}
