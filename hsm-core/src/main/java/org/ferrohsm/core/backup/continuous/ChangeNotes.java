// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Intercepts the store's transactions, and adds a change note ({@link Note}) to each one that changes rows. The senders
 * build increments from these change notes.
 *
 * <p>A transaction that only appends audit records gets no change note, unless a record {@linkplain #needsNote needs
 * one}. If this process also wrote the preceding record, it does not update the {@link Journal} either, so using a key
 * costs no extra write.
 */
public final class ChangeNotes implements LayeredStore.Interceptor {
    /** The most change notes that are kept for a backup place that lags behind. Beyond that, it gets a full backup. */
    static final int MOST_WAITING = 10_000;

    /** The audit actions that change only counters, and no keys or rights. Their changes need not be sent at once. */
    private static final Set<String> USES = Stream.of(
                    AuditAction.LOG_START,
                    AuditAction.ENTRY_STATE,
                    AuditAction.LOGIN,
                    AuditAction.LOGOUT,
                    AuditAction.KEY_USE_OPEN,
                    AuditAction.KEY_USE_CLOSE,
                    AuditAction.SIGN,
                    AuditAction.VERIFY,
                    AuditAction.ENCRYPT,
                    AuditAction.DECRYPT,
                    AuditAction.KEY_FETCH,
                    AuditAction.COSIGN,
                    AuditAction.MODULE_DECISION,
                    AuditAction.RESULT_READ)
            .map(AuditAction::name)
            .collect(Collectors.toUnmodifiableSet());

    private static final long NONE = -1;

    final StateEntries entries;
    private final boolean sends;
    private final SecureRandom random;

    /**
     * The length of the audit log after the last commit in which this process appended records while the journal named
     * it as the writer; {@code NONE} if that is unknown. If the log still has this length, no other process has
     * appended to it since.
     */
    private volatile long ownEnd = NONE;

    private volatile Listener onUrgent = (records, change) -> {};

    /** Receives each commit that changes keys or rights. */
    interface Listener {
        /**
         * Reports one commit. The change note's number alone would not do: after the database's administrator has put
         * an older journal back, a new change note can have a number that a backup already has.
         *
         * @param records the length of the audit log after the commit, or -1 if the commit has added no record
         * @param change the number of the commit's change note
         */
        void committed(long records, long change);
    }

    private record Noted<T>(T result, long end, long urgent) {}

    private ChangeNotes(StateEntries entries, boolean sends, SecureRandom random) {
        this.entries = entries;
        this.sends = sends;
        this.random = random;
    }

    /**
     * Installs the interceptor on {@code store} if this process or another one sends continuous backups. Otherwise the
     * store writes no change notes.
     *
     * @param sends whether this process has the setting {@code backup.to}
     */
    public static ChangeNotes attach(LayeredStore store, boolean sends, SecureRandom random) {
        ChangeNotes notes = new ChangeNotes(new StateEntries(store.innerKey()), sends, random);
        if (sends
                || !new UncheckedStore(store)
                        .read(tx -> PlaceNames.load(notes.entries, tx))
                        .isEmpty()) {
            store.intercept(notes);
        }
        return notes;
    }

    void onUrgent(Listener listener) {
        onUrgent = listener;
    }

    @Override
    public <T> T write(LayeredStore.Writes writes, Function<? super StoreWriter, T> work) {
        Noted<T> noted = writes.write(tx -> {
            NotingWriter writer = new NotingWriter(tx);
            return note(tx, writer, work.apply(writer));
        });
        if (noted.end != NONE) {
            ownEnd = noted.end;
        }
        if (noted.urgent != NONE) {
            onUrgent.committed(noted.end, noted.urgent);
        }
        return noted.result;
    }

    private <T> Noted<T> note(StoreWriter tx, NotingWriter writer, T result) {
        boolean hasRecords = !writer.records.isEmpty();
        if (!hasRecords && !writer.hasChangedRows()) {
            return new Noted<>(result, NONE, NONE);
        }
        long first = hasRecords ? writer.records.get(0).seq() : count(tx);
        long end = first + writer.records.size();
        List<AuditRecord> records = writer.records.stream()
                .map(row -> AuditRecord.parse(row.record()))
                .toList();
        boolean getsNote = writer.hasChangedRows()
                || records.stream().map(AuditRecord::event).anyMatch(ChangeNotes::needsNote);
        if (first == ownEnd && !getsNote) {
            return new Noted<>(result, end, NONE);
        }
        Optional<Journal> stored = Journal.load(entries, tx);
        // A process that does not send stops writing change notes if the journal is missing or too many are waiting.
        // There may be no sender any more, and they must not accumulate forever.
        if (!sends
                && stored.filter(old -> old.last - old.removed < 3 * MOST_WAITING)
                        .isEmpty()) {
            ownEnd = NONE;
            return new Noted<>(result, NONE, NONE);
        }
        Journal journal = checked(tx, stored, first);
        long urgent = getsNote && addNote(tx, journal, writer, first, records) ? journal.last : NONE;
        if (hasRecords) {
            journal.boot = records.get(0).boot();
        }
        journal.records = end;
        journal.save(entries, tx);
        return new Noted<>(result, hasRecords ? end : NONE, urgent);
    }

    /**
     * Writes the transaction's change note, or records a gap in the journal if a change note cannot describe the
     * change. Returns whether keys or rights have changed, so that the change must be sent at once.
     */
    private boolean addNote(
            StoreWriter tx, Journal journal, NotingWriter writer, long first, List<AuditRecord> records) {
        long number = ++journal.last;
        if (writer.isIncomplete) {
            journal.gap = number;
        } else {
            new Note(journal.id, first, first + records.size(), List.copyOf(writer.rows.values()))
                    .save(entries, tx, number);
        }
        if (records.stream().map(AuditRecord::event).anyMatch(ChangeNotes::isDealing)) {
            journal.dealt = number;
            journal.erased = writer.erases ? number : journal.erased;
        }
        boolean isUrgent = writer.isIncomplete
                || writer.rows.keySet().stream().anyMatch(name -> name.kind() != Note.Kind.ENTRY)
                || records.stream().map(AuditRecord::event).anyMatch(ChangeNotes::makesUrgent);
        if (isUrgent) {
            journal.urgent = number;
        }
        return isUrgent;
    }

    /**
     * Whether the transaction that writes this event gets a change note even if it changes no row. A sender requires
     * that change note, so the database's administrator cannot hide a change by putting an older journal back.
     */
    static boolean needsNote(AuditEvent event) {
        Impact impact = Impact.of(event);
        return impact.isLasting()
                || impact == Impact.COUNT
                || (event.stateRoot() != null && !event.is(AuditAction.TOKEN_STATE));
    }

    /** Whether a change note that covers this event must be sent at once. */
    static boolean makesUrgent(AuditEvent event) {
        return event.result().equals(AuditEvent.OK) && !USES.contains(event.operation());
    }

    /**
     * Whether the event is a co-signer's step in a dealing, which distributes the shares of a shared key. The front's
     * records of a dealing name the key's object, and a co-signer's records do not.
     */
    static boolean isDealing(AuditEvent event) {
        return event.is(AuditAction.KEY_SHARE) && event.object() == null;
    }

    /**
     * Brings the journal up to date before a full backup, and returns it. If another process has written without change
     * notes, the gap is recorded now, so that it lies before the backup and increments can follow the backup.
     */
    Journal settle(StoreWriter tx) {
        long count = count(tx);
        Journal journal = checked(tx, Journal.load(entries, tx), count);
        journal.records = count;
        journal.save(entries, tx);
        return journal;
    }

    private Journal checked(StoreWriter tx, Optional<Journal> stored, long count) {
        Journal journal = stored.orElseGet(() -> new Journal(Identities.next(random)));
        if (stored.isPresent() && count != ownEnd && journal.missesWriter(tx, count)) {
            journal.gap = ++journal.last;
        }
        return journal;
    }

    private static long count(StoreWriter tx) {
        return tx.lastAudit().orElse(-1) + 1;
    }
}
