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

/**
 * The store entry that counts the {@linkplain Note change notes}, which are numbered from 1. It also has the numbers of
 * the latest changes that must be sent at once or that need a full backup.
 */
final class Journal implements StateEntries.Encodable {
    private static final StoreEntry<Journal> ENTRY =
            EntryKind.CHANGE_JOURNAL.inStore().as(StateEntries.codec(journal -> journal, Journal::read));

    /** A random id, which distinguishes this journal's change notes from those of an earlier journal that was lost. */
    final UUID id;

    /**
     * The run id of the last process that wrote an audit record and this entry in one transaction. That process may
     * have appended more records since.
     */
    UUID boot = Scopes.STORE;

    /** The length of the audit log when this entry was written. */
    long records;

    long last;

    /** The change notes up to and including this number have been removed. */
    long removed;

    /** The number of the last change of keys or rights. Such a change is sent at once. */
    long urgent;

    /** The number of the last change that has no change note, so that only a full backup can capture it. */
    long gap;

    /** The number of the last change that was a co-signer's step in a dealing, which distributes key shares. */
    long dealt;

    /** The number of the last change in which a step of a dealing erased a secret. */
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
     * Whether the last record in an audit log of length {@code count} comes from a process that writes no change notes.
     * Checking the last record is enough, because each process that writes change notes makes this check whenever it
     * appends after another process.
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
