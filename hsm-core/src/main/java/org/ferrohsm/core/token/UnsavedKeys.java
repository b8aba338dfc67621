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
 * The list of unsaved keys, which are the keys that no backup has yet, as one transaction sees it
 * (docs/spec/backup.md).
 *
 * <p>The store keeps a doubly linked list with one {@link UnsavedNote} entry for each key, and a head entry with the
 * totals. Counting the keys or marking them as saved therefore costs no more in a large store than in a small one.
 * Backups omit these entries, so a restored store has no unsaved key.
 */
public final class UnsavedKeys {
    private static final StoreEntry<byte[]> ENTRY = EntryKind.UNSAVED_KEYS.inStore();
    private static final byte FORMAT = 1;
    private static final int LENGTH = 1 + 14 * Long.BYTES;
    private static final int PAGE = 500;
    private static final int SWEPT_PER_BACKUP = 256;
    private static final int SWEPT_PER_KEY = 2;

    private final StoreReader tx;

    /**
     * The number of the last audit record that a backup covers. List entries up to that record belong to saved keys.
     * They are no longer counted, and are removed a few at a time.
     */
    private long through = -1;

    private UUID oldest = NONE;
    private UUID firstUnsaved = NONE;
    private UUID newest = NONE;

    /** The number of list entries that are still unsaved, including those of public keys. */
    private long notes;

    private long secrets;
    private long ofClients;
    private long held;

    /**
     * The number of private objects that a release without this list stored after the last backup. They have no list
     * entries. They are all counted as keys, which nearly all of them are.
     */
    private long earlier;

    private long earlierSince;
    private long earlierSeq;

    private UnsavedKeys(StoreReader tx) {
        this.tx = tx;
    }

    /**
     * Returns whether the store has the list's head entry. Without it, {@link #of} has to read the id of every object.
     */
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

    /** Returns the list entry of a key, or empty if the key has none or a backup has the key. */
    static Optional<UnsavedNote> find(StoreReader tx, UUID id) {
        tx.prefetch(() -> List.of(ENTRY.key(), UnsavedNote.key(id)));
        return UnsavedNote.read(tx, id).filter(note -> note.seq() > of(tx).through);
    }

    /**
     * Records that a backup covers the store up to the audit record {@code seq}, so that the keys stored until then
     * count as saved.
     */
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

    /** Adds a new key to the list. Call it before the key itself is stored. */
    static void add(StoreWriter tx, UnsavedNote note) {
        // Prefetch the object's version too. If the store knows that the object is new, it can send the insert together
        // with its next query, which saves a round trip.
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

    /** Removes a destroyed key from the list. */
    public static void remove(StoreWriter tx, UUID id) {
        UnsavedNote.read(tx, id).ifPresent(note -> {
            UnsavedKeys list = of(tx);
            list.unlink(tx, note);
            list.put(tx);
        });
    }

    /** Removes the unsaved keys of an erased token from the list. */
    static void clear(StoreWriter tx, UUID token) {
        if (exists(tx)) {
            of(tx).newestFirst()
                    .filter(note -> note.token().equals(token))
                    .toList()
                    .forEach(note -> remove(tx, note.id()));
        }
    }

    /** Allows a key to be used although no backup place has it. The key still counts as unsaved. */
    static void release(StoreWriter tx, UUID id) {
        find(tx, id).filter(UnsavedNote::isHeld).ifPresent(note -> {
            UnsavedKeys list = of(tx);
            list.held--;
            note.released().put(tx);
            list.put(tx);
        });
    }

    /** Returns the number of unsaved private and secret keys. */
    long keys() {
        return secrets + earlier;
    }

    /** Returns the number of unsaved private and secret keys that KMIP clients have made. */
    long ofClients() {
        return ofClients;
    }

    /** Returns the number of keys, including public keys, that must not be used until a backup place has them. */
    long held() {
        return held;
    }

    /** Returns when the oldest unsaved key was stored, or empty if no private or secret key is unsaved. */
    Optional<Long> since() {
        return earlier > 0
                ? Optional.of(earlierSince)
                : UnsavedNote.read(tx, firstUnsaved).filter(note -> secrets > 0).map(UnsavedNote::time);
    }

    /**
     * Returns the list entries of the unsaved keys, newest first. The stream is lazy, so it reads only the entries that
     * the caller consumes.
     */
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

    /** Removes up to {@code most} list entries of keys that are already saved, oldest first. */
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

    /** Counts the private objects that were created after the last backup, for a store that has no list yet. */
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

    /**
     * Returns the tokens whose objects are counted, or none if listing the tokens fails with DEVICE_ERROR. That happens
     * if somebody has hidden a token's row in the database. That token is then stopped, which {@code doctor} reports,
     * and the other tokens must keep working.
     */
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
