// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Counts the {@linkplain Note notes}, which are numbered from 1, and says which of them need more than an increment. */
final class Journal implements StateEntries.Encodable {
    private static final StoreEntry<Journal> ENTRY =
            EntryKind.CHANGE_JOURNAL.inStore().as(StateEntries.codec(journal -> journal, Journal::read));

    /** Tells its numbers from those of a journal that was lost. */
    final UUID id;

    /** The run of the last process that wrote both a record and this entry. It may have added records since. */
    UUID boot = Scopes.STORE;

    /** The length of the log when this entry was written. */
    long records;

    long last;

    /** The notes up to this one have been removed. */
    long removed;

    /** The last note of a change of keys or rights. */
    long urgent;

    /** The last note of a change that no increment can describe. */
    long gap;

    /** The last note of a co-signer's step in a dealing. */
    long dealt;

    /** The last such note whose step erased a secret. */
    long erased;

    Journal(UUID id) {
        this.id = id;
    }

    static Optional<Journal> load(StateEntries entries, StoreReader tx) {
        return entries.load(tx, ENTRY);
    }

    void save(StateEntries entries, StoreWriter tx) {
        entries.save(tx, ENTRY, this);
    }

    /**
     * Whether the last of {@code count} records is from a process that leaves no notes. One record is enough to look at: a process
     * that leaves notes asks this whenever it continues the log after another.
     */
    boolean missesWriter(StoreReader tx, long count) {
        return count != records
                && (count == 0
                        || tx.audit(count - 1, 1).stream()
                                .flatMap(row -> AuditRecord.of(row).stream())
                                .noneMatch(record -> record.boot().equals(boot)));
    }

    @Override
    public void write(DataOutput out) throws IOException {
        StateEntries.write(out, id);
        StateEntries.write(out, boot);
        for (long number : new long[] {records, last, removed, urgent, gap, dealt, erased}) {
            out.writeLong(number);
        }
    }

    private static Journal read(DataInput in) throws IOException {
        Journal journal = new Journal(StateEntries.uuid(in));
        journal.boot = StateEntries.uuid(in);
        journal.records = in.readLong();
        journal.last = in.readLong();
        journal.removed = in.readLong();
        journal.urgent = in.readLong();
        journal.gap = in.readLong();
        journal.dealt = in.readLong();
        journal.erased = in.readLong();
        return journal;
    }
}
