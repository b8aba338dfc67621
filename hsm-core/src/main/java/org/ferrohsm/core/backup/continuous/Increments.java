// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.backup.Change;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Builds increments from the change notes, and appends them to the backup chain of one backup place. A place never
 * overwrites a file, so if several nodes try at once, one of them adds the next increment and the others continue from
 * its file.
 */
final class Increments {
    /** The most audit records in one increment. More cause a full backup, which need not fit into memory. */
    private static final int MOST_RECORDS = 100_000;

    /** For this long after adding an increment, the next one is sent without first reading the last one back. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SenderParts parts;
    private final Place place;
    private final PlaceRows rows;
    private final ChainCheck check;
    private Chain.@Nullable End added;
    private long addedNanos;

    /** Signals that no increment can describe the changes, so a new chain with a full backup is needed. */
    private static final class Gap extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final ChainReason reason;

        Gap(ChainReason reason) {
            super(reason.text, null, false, false);
            this.reason = reason;
        }
    }

    private record Sealed(byte[] file, Chain.End end) {}

    Increments(SenderParts parts, Place place, PlaceRows rows, ChainCheck check) {
        this.parts = parts;
        this.place = place;
        this.rows = rows;
        this.check = check;
    }

    /**
     * Returns the reason why no increment can be added to the chain, if the root key or the journal shows one. Building
     * the increment can reveal further reasons.
     */
    static Optional<ChainReason> obstacle(StoreReader tx, Chain chain, Optional<Journal> stored, long records) {
        Chain.End end = chain.end();
        if (!chain.start().root().equals(Digest.of(RootKey.wrapped(tx)))) {
            return Optional.of(ChainReason.NEW_ROOT);
        }
        Journal journal =
                stored.filter(known -> known.id.equals(chain.start().journal())).orElse(null);
        if (journal == null) {
            return Optional.of(ChainReason.NO_NOTES);
        }
        if (journal.erased > chain.start().change()) {
            return Optional.of(ChainReason.SECRET_ERASED);
        }
        if (journal.gap > end.change() || journal.last < end.change() || journal.missesWriter(tx, records)) {
            return Optional.of(ChainReason.NO_NOTES);
        }
        if (journal.removed > end.change()
                || journal.last - end.change() > ChangeNotes.MOST_WAITING
                || records - end.records() > MOST_RECORDS) {
            return Optional.of(ChainReason.TOO_FAR_BEHIND);
        }
        return Optional.empty();
    }

    /**
     * Sends the changes that {@code chain} lacks as one increment, and returns the chain's new end. Returns empty if
     * another process was faster, or if the chain cannot be continued; in that case the store records why.
     */
    Optional<Chain.End> send(Chain chain) throws IOException {
        boolean isFresh = chain.end().equals(added) && parts.nanos().getAsLong() - addedNanos < FRESH_NANOS;
        if (!isFresh && !check.hasEnd(chain)) {
            return Optional.empty();
        }
        Optional<Sealed> next;
        try {
            next = parts.store()
                    .read(tx -> chain.equals(rows.load(tx).chain) ? Optional.of(seal(tx, chain)) : Optional.empty());
        } catch (Gap gap) {
            rows.updateWith(chain, (tx, state) -> state.closed = gap.reason.text);
            return Optional.empty();
        }
        if (next.isEmpty()) {
            return Optional.empty();
        }
        String name = chain.file(next.get().end.number()).name();
        try {
            place.add(name, next.get().file);
        } catch (PlaceException e) {
            if (e.kind() != PlaceException.Kind.TAKEN) {
                throw e;
            }
            adopt(chain, name);
            return Optional.empty();
        }
        added = next.get().end;
        addedNanos = parts.nanos().getAsLong();
        return rows.extended(new Chain(chain.start(), next.get().end)) ? next.map(Sealed::end) : Optional.empty();
    }

    private Sealed seal(StoreReader tx, Chain chain) {
        // Asking for the log's id authenticates the head of the audit log, and so every record that leads to it.
        parts.audit().id();
        AuditHead head = AuditHead.claimedBy(tx);
        Journal journal = Journal.load(parts.entries(), tx).orElseThrow(() -> new Gap(ChainReason.NO_NOTES));
        obstacle(tx, chain, Optional.of(journal), head.count()).ifPresent(why -> {
            throw new Gap(why);
        });
        if (journal.dealt > chain.end().change() && !check.isKnownUnlocked()) {
            throw new Gap(ChainReason.DEALING_BEGUN);
        }
        Chain.End end = chain.end();
        Map<Note.Name, Note.Row> changed = new LinkedHashMap<>();
        BitSet noted = new BitSet();
        Note.prefetch(tx, end.change() + 1, journal.last);
        for (long number = end.change() + 1; number <= journal.last; number++) {
            Note note = Note.load(parts.entries(), tx, journal, number)
                    .filter(each -> each.firstRecord() >= end.records() && each.endRecord() <= head.count())
                    .orElseThrow(() -> new Gap(ChainReason.NO_NOTES));
            note.rows().forEach(row -> NotingWriter.add(changed, row));
            noted.set((int) (note.firstRecord() - end.records()), (int) (note.endRecord() - end.records()));
        }
        Increment increment = new Increment(
                new Increment.Header(
                        head.log(),
                        chain.start().backup(),
                        end.number() + 1,
                        end.file().bytes(),
                        parts.clock().millis(),
                        end.records(),
                        head.count(),
                        journal.last),
                changes(tx, changed),
                records(tx, end, head, (event, index) -> noted.get(index) || !ChangeNotes.needsNote(event)),
                Checkpoints.ENTRY.get(tx).orElse(null),
                AuditHead.ENTRY.stored(tx).orElseThrow());
        byte[] file = increment.seal(parts.keys().get().current(), parts.random());
        if (file.length > Increment.MAX_BYTES) {
            throw new Gap(ChainReason.TOO_LARGE);
        }
        Chain.End next = after(end, increment, file);
        // If the log's last record is damaged, neither this file nor a full backup would count as saved. Fail here, or
        // the sender would send one file after another.
        if (!next.isIn(tx)) {
            throw Fault.DEVICE_ERROR.because("record " + (next.records() - 1)
                    + " of the store's audit log is missing or changed: run `ferrohsm audit verify`");
        }
        return new Sealed(file, next);
    }

    private static List<Change> changes(StoreReader tx, Map<Note.Name, Note.Row> changed) {
        List<Note.Row> ordered = new ArrayList<>(changed.values());
        ordered.sort(Comparator.comparing(row -> row.name().kind()));
        tx.prefetch(() -> ordered.stream()
                .map(Note.Row::name)
                .filter(name -> name.kind() == Note.Kind.ENTRY)
                .map(name -> RowKey.entry(name.scope(), name.name()))
                .toList());
        List<Change> changes = new ArrayList<>();
        long bytes = 0;
        for (Note.Row row : ordered) {
            Change change = row.name().read(tx);
            if (!Note.digest(change).equals(row.digest())) {
                throw new Gap(ChainReason.NO_NOTES);
            }
            bytes += change instanceof Change.StoredObject object
                    ? object.row().sealed().length
                    : change instanceof Change.Entry entry ? entry.value().length : 0;
            if (bytes > Increment.MAX_BYTES) {
                throw new Gap(ChainReason.TOO_LARGE);
            }
            changes.add(change);
        }
        return changes;
    }

    /**
     * Returns whether the audit log shows a change of keys or rights after a chain's end. It also returns true if the
     * records after that end are damaged, pruned, or too many to read.
     */
    static boolean hasChangeAfter(StoreReader tx, Chain.End end) {
        AuditHead head = AuditHead.claimedBy(tx);
        if (head.count() - end.records() > PlacePlan.RECORDS_PER_INCREMENT) {
            return true;
        }
        try {
            records(tx, end, head, (event, index) -> !(ChangeNotes.needsNote(event) && ChangeNotes.makesUrgent(event)));
            return false;
        } catch (Gap gap) {
            return true;
        }
    }

    /**
     * Reads the audit records after a chain's end, and checks their hash chain.
     *
     * @param isAccepted tests each record's event, with its index in the result
     * @throws Gap if a record is missing, damaged or not accepted
     */
    private static List<AuditRow> records(
            StoreReader tx, Chain.End end, AuditHead head, BiPredicate<AuditEvent, Integer> isAccepted) {
        int count = (int) (head.count() - end.records());
        List<AuditRow> records = count > 0 ? tx.audit(end.records(), count) : List.of();
        if (Segments.first(tx) >= end.records()) {
            throw new Gap(ChainReason.LOG_PRUNED);
        }
        Digest last = end.leaf();
        for (int i = 0; i < records.size(); i++) {
            AuditRow row = records.get(i);
            AuditRecord record = AuditRecord.of(row).orElse(null);
            if (record == null
                    || row.seq() != end.records() + i
                    || !Digest.wrap(record.previous()).equals(last)) {
                throw damagedLog();
            }
            if (!isAccepted.test(record.event(), i)) {
                throw new Gap(ChainReason.NO_NOTES);
            }
            last = Digest.wrap(TreeHash.leaf(row.record()));
        }
        if (!last.equals(Digest.wrap(head.last()))) {
            throw damagedLog();
        }
        return records;
    }

    private static Gap damagedLog() {
        return new Gap(ChainReason.LOG_DAMAGED);
    }

    private static Chain.End after(Chain.End end, Increment increment, byte[] file) {
        Increment.Header header = increment.header();
        return new Chain.End(
                header.number(),
                Digest.of(file),
                end.bytes() + file.length,
                header.millis(),
                header.endRecord(),
                Digest.wrap(AuditHead.parse(increment.head()).last()),
                header.change());
    }

    /**
     * Continues from an increment that already has the next number. Another node may have added it, or a process that
     * ended before it could update the store. If the file is invalid or belongs to another history, the chain is
     * abandoned.
     */
    private void adopt(Chain chain, String name) throws IOException {
        Chain.End end;
        try (InputStream in = place.read(name);
                RootKey root =
                        parts.store().read(tx -> parts.keys().get().current().copy())) {
            byte[] file = Increment.bytes(in, name);
            Increment found = Increment.open(file, name, root);
            if (!Digest.wrap(found.header().previous()).equals(chain.end().file())) {
                rows.damaged(chain, "the increment " + name + " belongs somewhere else");
                return;
            }
            end = after(chain.end(), found, file);
        } catch (HsmException e) {
            if (e.fault() != Fault.DATA_INVALID) {
                throw e;
            }
            rows.damaged(chain, String.valueOf(e.getMessage()));
            return;
        }
        if (parts.store().read(end::isIn)) {
            rows.extended(new Chain(chain.start(), end));
        } else {
            rows.forked(chain);
        }
    }
}
