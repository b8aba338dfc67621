// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.ferrohsm.core.token.UnsavedNote.NONE;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The keys that are in no backup, as one transaction sees them (docs/spec/backup.md). They are a linked list with totals, so that
 * neither counting nor saving them costs more in a large store. Backups omit its entries, so a restored store has no unsaved key.
 */
public final class UnsavedKeys {
    private static final StoreEntry<byte[]> ENTRY = EntryKind.UNSAVED_KEYS.inStore();
    private static final byte FORMAT = 1;
    private static final int LENGTH = 1 + 14 * Long.BYTES;
    private static final int PAGE = 500;
    private static final int SWEPT_PER_BACKUP = 256;
    private static final int SWEPT_PER_KEY = 2;

    private final StoreReader tx;

    /** A backup has the store as of this record. Notes up to it no longer count, and are removed a few at a time. */
    private long through = -1;

    private UUID oldest = NONE;
    private UUID firstUnsaved = NONE;
    private UUID newest = NONE;
    private long notes;
    private long secrets;
    private long ofClients;
    private long held;

    /** The private objects that an earlier release stored after the last backup. They have no notes, and nearly all are keys. */
    private long earlier;

    private long earlierSince;
    private long earlierSeq;

    private UnsavedKeys(StoreReader tx) {
        this.tx = tx;
    }

    /** Whether the store has the list. Without it, {@link #of} reads the id of every object. */
    static boolean exists(StoreReader tx) {
        return head(tx).isPresent();
    }

    private static Optional<ByteBuffer> head(StoreReader tx) {
        return ENTRY.get(tx)
                .filter(entry -> entry.length == LENGTH && entry[0] == FORMAT)
                .map(entry -> ByteBuffer.wrap(entry).position(1));
    }

    static UnsavedKeys of(StoreReader tx) {
        UnsavedKeys list = new UnsavedKeys(tx);
        head(tx).ifPresentOrElse(list::decode, list::countEarlier);
        return list;
    }

    /** The note of a key that is in no backup. */
    static Optional<UnsavedNote> find(StoreReader tx, UUID id) {
        tx.prefetch(() -> List.of(ENTRY.key(), UnsavedNote.key(id)));
        return UnsavedNote.read(tx, id).filter(note -> note.seq() > of(tx).through);
    }

    /** Notes that a backup has the store as it was at this record of the log. */
    public static void saved(StoreWriter tx, long seq) {
        UnsavedKeys list = of(tx);
        if (list.oldest.equals(NONE) && list.earlier == 0 && exists(tx)) {
            return;
        }
        list.advance(seq);
        list.sweep(tx, SWEPT_PER_BACKUP);
        list.put(tx);
    }

    private void advance(long seq) {
        List<UnsavedNote> rest =
                newestFirst().takeWhile(note -> note.seq() > seq).toList();
        through = Math.max(through, seq);
        earlier = seq >= earlierSeq ? 0 : earlier;
        firstUnsaved = rest.isEmpty() ? NONE : rest.get(rest.size() - 1).id();
        notes = secrets = ofClients = held = 0;
        rest.forEach(note -> count(note, 1));
    }

    /** Notes a key, before it is stored. */
    static void add(StoreWriter tx, UnsavedNote note) {
        // A store that knows the object to be new can also send it together with its next query.
        tx.prefetch(() -> List.of(UnsavedNote.key(note.id()), RowKey.version(note.token(), note.id())));
        UnsavedKeys list = of(tx);
        UnsavedNote.read(tx, note.id()).ifPresent(former -> list.unlink(tx, former));
        list.sweep(tx, SWEPT_PER_KEY);
        UnsavedNote.read(tx, list.newest)
                .ifPresent(last -> last.between(last.older(), note.id()).put(tx));
        note.between(list.newest, NONE).put(tx);
        list.newest = note.id();
        list.oldest = list.oldest.equals(NONE) ? note.id() : list.oldest;
        list.firstUnsaved = list.firstUnsaved.equals(NONE) ? note.id() : list.firstUnsaved;
        list.count(note, 1);
        list.put(tx);
    }

    /** Forgets a key that is destroyed. */
    public static void remove(StoreWriter tx, UUID id) {
        UnsavedNote.read(tx, id).ifPresent(note -> {
            UnsavedKeys list = of(tx);
            list.unlink(tx, note);
            list.put(tx);
        });
    }

    /** Forgets the keys of a token that is erased. */
    static void clear(StoreWriter tx, UUID token) {
        if (exists(tx)) {
            of(tx).newestFirst()
                    .filter(note -> note.token().equals(token))
                    .toList()
                    .forEach(note -> remove(tx, note.id()));
        }
    }

    /** Lets a key be used although no place has it. */
    static void release(StoreWriter tx, UUID id) {
        find(tx, id).filter(UnsavedNote::isHeld).ifPresent(note -> {
            UnsavedKeys list = of(tx);
            list.held--;
            note.released().put(tx);
            list.put(tx);
        });
    }

    /** How many private and secret keys there are. */
    long keys() {
        return secrets + earlier;
    }

    long ofClients() {
        return ofClients;
    }

    long held() {
        return held;
    }

    /** When the oldest of them was stored. */
    Optional<Long> since() {
        return earlier > 0
                ? Optional.of(earlierSince)
                : UnsavedNote.read(tx, firstUnsaved).filter(note -> secrets > 0).map(UnsavedNote::time);
    }

    /** Reads no more notes than are consumed. */
    Stream<UnsavedNote> newestFirst() {
        return Stream.iterate(
                        UnsavedNote.read(tx, newest),
                        Optional::isPresent,
                        note -> UnsavedNote.read(tx, note.orElseThrow().older()))
                .limit(Math.max(0, notes))
                .map(Optional::orElseThrow);
    }

    private void count(UnsavedNote note, int change) {
        notes += change;
        secrets += note.isSecret() ? change : 0;
        ofClients += note.isOfClient() ? change : 0;
        held += note.isHeld() ? change : 0;
    }

    private void sweep(StoreWriter writer, int most) {
        for (int i = 0; i < most && !oldest.equals(firstUnsaved); i++) {
            UnsavedNote.read(tx, oldest).ifPresentOrElse(note -> unlink(writer, note), () -> oldest = firstUnsaved);
        }
    }

    private void unlink(StoreWriter writer, UnsavedNote note) {
        note.remove(writer);
        UnsavedNote.read(tx, note.older())
                .ifPresent(other -> other.between(other.older(), note.newer()).put(writer));
        UnsavedNote.read(tx, note.newer())
                .ifPresent(other -> other.between(note.older(), other.newer()).put(writer));
        oldest = oldest.equals(note.id()) ? note.newer() : oldest;
        firstUnsaved = firstUnsaved.equals(note.id()) ? note.newer() : firstUnsaved;
        newest = newest.equals(note.id()) ? note.older() : newest;
        if (note.seq() > through) {
            count(note, -1);
        }
    }

    private void countEarlier() {
        long backup = BackupHistory.newest(tx).orElse(-1L);
        earlierSeq = tx.lastAudit().orElse(0);
        earlierSince = Long.MAX_VALUE;
        for (TokenRow token : countable()) {
            List<ObjectPosition> page;
            long after = 0;
            do {
                page = tx.findObjects(token.id(), Map.of(), after, PAGE);
                for (ObjectPosition object : page) {
                    after = object.position();
                    long created = Identities.created(object.id()).orElse(0L);
                    if (object.isPrivate() && created > backup) {
                        earlier++;
                        earlierSince = Math.min(earlierSince, created);
                    }
                }
            } while (page.size() == PAGE);
        }
    }

    /** A token that somebody has hidden has stopped, which `doctor` reports. That must not stop the others. */
    private List<TokenRow> countable() {
        try {
            return tx.tokens();
        } catch (HsmException e) {
            if (e.fault() != Fault.DEVICE_ERROR) {
                throw e;
            }
            return List.of();
        }
    }

    private void decode(ByteBuffer in) {
        through = in.getLong();
        oldest = UnsavedNote.uuid(in);
        firstUnsaved = UnsavedNote.uuid(in);
        newest = UnsavedNote.uuid(in);
        notes = in.getLong();
        secrets = in.getLong();
        ofClients = in.getLong();
        held = in.getLong();
        earlier = in.getLong();
        earlierSince = in.getLong();
        earlierSeq = in.getLong();
    }

    void put(StoreWriter writer) {
        ByteBuffer out = ByteBuffer.allocate(LENGTH).put(FORMAT).putLong(through);
        Stream.of(oldest, firstUnsaved, newest).forEach(id -> out.put(RecordFields.bytes(id)));
        Stream.of(notes, secrets, ofClients, held, earlier, earlierSince, earlierSeq)
                .forEach(out::putLong);
        ENTRY.put(writer, out.array());
    }
}
