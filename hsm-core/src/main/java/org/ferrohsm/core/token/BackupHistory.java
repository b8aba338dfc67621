// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** The store's backups in order, so that the record of a destruction can say where the object survives (docs/spec/backup.md). */
public final class BackupHistory {
    private static final EntryCodec<Backup> CODEC = EntryCodec.binary(BackupHistory::encode, BackupHistory::decode);
    private static final StoreEntry<Backup> NEWEST =
            EntryKind.NEWEST_BACKUP.inStore().as(CODEC);
    private static final StoreEntry<byte[]> PACKED = EntryKind.PACKED_BACKUPS.inStore();
    /** The newest with its own time, if a wrong clock has dated an earlier one after it. */
    private static final StoreEntry<Backup> MADE =
            EntryKind.BACKUP.inStore("made").as(CODEC);

    private static final byte FORMAT = 1;
    private static final long CLOCK_SKEW_MILLIS = 60_000;
    private static final int MOST_NAMED = 20;
    private static final int MOST_PACKED = 30_000;
    private static final int LENGTH = 1 + Integer.BYTES + 3 * Long.BYTES;

    private record Backup(int number, long time, UUID id) {}

    private BackupHistory() {}

    /** {@code time} must not be earlier than the backup's snapshot. */
    public static void add(StoreWriter tx, UUID id, long time) {
        Backup last = NEWEST.get(tx).orElse(new Backup(0, 0, id));
        Backup added = new Backup(last.number + 1, Math.max(time, last.time), id);
        NEWEST.put(tx, added);
        entry(added.number).put(tx, added);
        if (time < last.time) {
            MADE.put(tx, new Backup(added.number, time, id));
        }
    }

    /** Moves the entries of all backups so far into one, so that their number does not grow. */
    public static void pack(StoreWriter tx) {
        byte[] before = PACKED.get(tx).orElse(new byte[0]);
        int packed = before.length / LENGTH;
        int newest = NEWEST.get(tx).map(Backup::number).orElse(0);
        if (newest <= packed || newest > MOST_PACKED || isOfLaterRelease(before)) {
            return;
        }
        ByteBuffer all = ByteBuffer.allocate(newest * LENGTH).put(before, 0, packed * LENGTH);
        for (int number = packed + 1; number <= newest; number++) {
            all.put(entry(number).get(tx).map(BackupHistory::encode).orElse(new byte[LENGTH]));
            entry(number).remove(tx);
        }
        PACKED.put(tx, all.array());
    }

    /** The first byte is the first entry's format, or 0 if that entry was damaged. */
    private static boolean isOfLaterRelease(byte[] packed) {
        return packed.length > 0 && Byte.toUnsignedInt(packed[0]) > FORMAT;
    }

    /** When the last backup was made, or the one that the store was restored from. */
    public static Optional<Long> newest(StoreReader tx) {
        return NEWEST.get(tx)
                .map(newest ->
                        MADE.get(tx).filter(made -> made.id.equals(newest.id)).orElse(newest).time);
    }

    /** Adds the oldest backup that has the object to the record. For an object of unknown age, that is the first backup. */
    static void addOldest(StoreReader tx, UUID object, AuditEvent.Builder event) {
        long created = created(tx, object);
        NEWEST.get(tx)
                .filter(newest -> newest.time >= created)
                .map(newest -> firstSince(tx, created, newest))
                .ifPresent(oldest ->
                        event.detail("oldest-backup", oldest.id + " of " + Instant.ofEpochMilli(oldest.time)));
    }

    /** The backups that have an object, oldest first. After the first twenty, the rest are only counted. */
    public static List<String> having(StoreReader tx, UUID object) {
        long created = created(tx, object);
        Optional<Backup> newest = NEWEST.get(tx).filter(backup -> backup.time >= created);
        if (newest.isEmpty()) {
            return List.of();
        }
        int first = firstSince(tx, created, newest.get()).number;
        int last = Math.min(newest.get().number, first + MOST_NAMED - 1);
        return Stream.concat(
                        IntStream.rangeClosed(first, last)
                                .boxed()
                                .flatMap(number -> numbered(tx, number).stream())
                                .map(backup -> backup.id + " of " + Instant.ofEpochMilli(backup.time)),
                        Stream.of(newest.get().number - last)
                                .filter(more -> more > 0)
                                .map(more -> "all " + more + " later ones"))
                .toList();
    }

    /** A wrong clock has dated an object that is newer than the log's last record. Any backup may have it, unless it is unsaved. */
    private static long created(StoreReader tx, UUID object) {
        long created = Identities.created(object).orElse(0L);
        boolean isMisdated = NEWEST.get(tx).isPresent()
                && tx.audit(tx.lastAudit().orElse(0), 1).stream()
                        .flatMap(row -> AuditRecord.of(row).stream())
                        .anyMatch(last -> last.wallMillis() + CLOCK_SKEW_MILLIS < created);
        return isMisdated && UnsavedKeys.find(tx, object).isEmpty() ? 0 : created;
    }

    private static Backup firstSince(StoreReader tx, long time, Backup newest) {
        Backup first = newest;
        int low = 1;
        int high = newest.number;
        while (low < high) {
            int middle = (low + high) >>> 1;
            Backup backup = numbered(tx, middle).orElse(first);
            if (backup.time >= time) {
                first = backup;
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return first;
    }

    private static Optional<Backup> numbered(StoreReader tx, int number) {
        return entry(number)
                .get(tx)
                .or(() -> PACKED.get(tx)
                        .filter(all -> !isOfLaterRelease(all) && number <= all.length / LENGTH)
                        .flatMap(all -> decode(Arrays.copyOfRange(all, (number - 1) * LENGTH, number * LENGTH))));
    }

    private static byte[] encode(Backup backup) {
        return ByteBuffer.allocate(LENGTH)
                .put(FORMAT)
                .putInt(backup.number)
                .putLong(backup.time)
                .put(RecordFields.bytes(backup.id))
                .array();
    }

    /** A damaged entry counts as missing: it must not keep a key from being destroyed. */
    private static Optional<Backup> decode(byte[] stored) {
        ByteBuffer in = ByteBuffer.wrap(stored);
        return stored.length == LENGTH && in.get() == FORMAT
                ? Optional.of(new Backup(in.getInt(), in.getLong(), new UUID(in.getLong(), in.getLong())))
                        .filter(backup -> backup.number > 0)
                : Optional.empty();
    }

    private static StoreEntry<Backup> entry(int number) {
        return EntryKind.BACKUP.inStore(number).as(CODEC);
    }
}
