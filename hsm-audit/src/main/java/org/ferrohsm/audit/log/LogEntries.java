// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/**
 * Sealed entries that belong to a log but can be lost: the search index, and how far each webhook is. One that does not open is
 * treated as missing.
 */
public final class LogEntries {
    /** The records that one entry of the index covers. */
    public static final int BLOCK = 4096;

    /** The blocks that share a second outline. */
    public static final int GROUP = 64;

    private final LogKey key;
    private final SecureRandom random;
    private volatile @Nullable UUID log;

    public LogEntries(LogKey key, SecureRandom random) {
        this.key = key;
        this.random = random;
    }

    public static StoreEntry<byte[]> outline(long block) {
        return EntryKind.LOG_INDEX.inStore(block);
    }

    public static StoreEntry<byte[]> group(long group) {
        return EntryKind.LOG_INDEX.inStore("group." + group);
    }

    public static StoreEntry<byte[]> positions(long block) {
        return EntryKind.LOG_INDEX.inStore(block + ".positions");
    }

    /** Removes the index of the blocks that end between two records which are being deleted. */
    static void dropIndex(StoreWriter tx, long from, long before) {
        for (long block = from / BLOCK; block < before / BLOCK; block++) {
            outline(block).remove(tx);
            positions(block).remove(tx);
            if ((block + 1) % GROUP == 0) {
                group(block / GROUP).remove(tx);
            }
        }
    }

    public <T> Optional<T> load(StoreReader tx, StoreEntry<T> entry) {
        requireNoKeys(entry);
        Optional<byte[]> plain;
        try {
            UUID known = log;
            LogSealer sealer = new LogSealer(key, known == null ? log(tx) : known, random);
            plain = entry.stored(tx).flatMap(stored -> sealer.open(entry, stored));
        } catch (HsmException e) {
            return Optional.empty();
        }
        return plain.flatMap(entry::decode);
    }

    /** Fails in a store that has been retired, which has no head. */
    public <T> void save(StoreWriter tx, StoreEntry<T> entry, T content) {
        requireNoKeys(entry);
        entry.put(tx, new LogSealer(key, log(tx), random), content);
    }

    /** The keys that sign checkpoints are sealed in the same way, and this class's callers must not see them. */
    private static void requireNoKeys(StoreEntry<?> entry) {
        if (entry.kind() == EntryKind.CHECKPOINT_KEYS) {
            throw new IllegalArgumentException(entry.name() + " holds keys");
        }
    }

    /** The id of the store's log. */
    public UUID log(StoreReader tx) {
        UUID id = AuditHead.claimedBy(tx).log();
        log = id;
        return id;
    }
}
