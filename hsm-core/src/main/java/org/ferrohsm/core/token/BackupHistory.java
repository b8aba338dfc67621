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
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/** The store's backups in order, so that the record of a destruction can say where the object survives (docs/spec/backup.md). */
public final class BackupHistory {
    private static final String NEWEST = "backups";
    private static final String PACKED = "backups/packed";
    /** The newest with its own time, if a wrong clock has dated an earlier one after it. */
    private static final String MADE = "backups/made";

    private static final byte FORMAT = 1;
    private static final int MOST_NAMED = 20;
    private static final int MOST_PACKED = 30_000;
    private static final int LENGTH = 1 + Integer.BYTES + 3 * Long.BYTES;

    private record Backup(int number, long time, UUID id) {}

    private BackupHistory() {}

    /** {@code time} must not be earlier than the backup's snapshot. */
    public static void add(StoreWriter tx, UUID id, long time) {
        Backup last = read(tx, NEWEST).orElse(new Backup(0, 0, id));
        byte[] entry = ByteBuffer.allocate(LENGTH)
                .put(FORMAT)
                .putInt(last.number + 1)
                .putLong(Math.max(time, last.time))
                .put(RecordFields.bytes(id))
                .array();
        tx.putEntry(Scopes.STORE, NEWEST, entry);
        tx.putEntry(Scopes.STORE, name(last.number + 1), entry);
        if (time < last.time) {
            tx.putEntry(
                    Scopes.STORE,
                    MADE,
                    ByteBuffer.wrap(entry.clone())
                            .putLong(1 + Integer.BYTES, time)
                            .array());
        }
    }

    /** Moves the entries of all backups so far into one, so that their number does not grow. */
    public static void pack(StoreWriter tx) {
        byte[] before = tx.entry(Scopes.STORE, PACKED).orElse(new byte[0]);
        int packed = before.length / LENGTH;
        int newest = read(tx, NEWEST).map(Backup::number).orElse(0);
        if (newest <= packed || newest > MOST_PACKED || isOfLaterRelease(before)) {
            return;
        }
        ByteBuffer all = ByteBuffer.allocate(newest * LENGTH).put(before, 0, packed * LENGTH);
        for (int number = packed + 1; number <= newest; number++) {
            all.put(tx.entry(Scopes.STORE, name(number))
                    .filter(entry -> entry.length == LENGTH && entry[0] == FORMAT)
                    .orElse(new byte[LENGTH]));
            tx.removeEntry(Scopes.STORE, name(number));
        }
        tx.putEntry(Scopes.STORE, PACKED, all.array());
    }

    /** The first byte is the first entry's format, or 0 if that entry was damaged. */
    private static boolean isOfLaterRelease(byte[] packed) {
        return packed.length > 0 && Byte.toUnsignedInt(packed[0]) > FORMAT;
    }

    /** When the last backup was made, or the one that the store was restored from. */
    public static Optional<Long> newest(StoreReader tx) {
        return read(tx, NEWEST)
                .map(newest ->
                        read(tx, MADE).filter(made -> made.id.equals(newest.id)).orElse(newest).time);
    }

    /** Adds the oldest backup that has the object to the record. For an object of unknown age, that is the first backup. */
    static void addOldest(StoreReader tx, UUID object, AuditEvent.Builder event) {
        long created = Identities.created(object).orElse(0L);
        read(tx, NEWEST)
                .filter(newest -> newest.time >= created)
                .map(newest -> firstSince(tx, created, newest))
                .ifPresent(oldest ->
                        event.detail("oldest-backup", oldest.id + " of " + Instant.ofEpochMilli(oldest.time)));
    }

    /** The backups that have an object, oldest first. After the first twenty, the rest are only counted. */
    public static List<String> having(StoreReader tx, UUID object) {
        long created = Identities.created(object).orElse(0L);
        Optional<Backup> newest = read(tx, NEWEST).filter(backup -> backup.time >= created);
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
        return read(tx, name(number))
                .or(() -> decode(tx.entry(Scopes.STORE, PACKED)
                        .filter(all -> !isOfLaterRelease(all) && number <= all.length / LENGTH)
                        .map(all -> Arrays.copyOfRange(all, (number - 1) * LENGTH, number * LENGTH))));
    }

    /** A damaged entry counts as missing: it must not keep a key from being destroyed. */
    private static Optional<Backup> read(StoreReader tx, String name) {
        return decode(tx.entry(Scopes.STORE, name));
    }

    private static Optional<Backup> decode(Optional<byte[]> stored) {
        return stored.filter(entry -> entry.length == LENGTH && entry[0] == FORMAT)
                .map(entry -> ByteBuffer.wrap(entry).position(1))
                .map(in -> new Backup(in.getInt(), in.getLong(), new UUID(in.getLong(), in.getLong())));
    }

    private static String name(int number) {
        return NEWEST + "/" + number;
    }
}
