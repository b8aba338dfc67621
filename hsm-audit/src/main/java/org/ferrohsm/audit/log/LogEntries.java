// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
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

    /** How the names of the index's entries begin. */
    public static final String INDEX = "audit.index.";

    private final LogKey key;
    private final SecureRandom random;
    private volatile @Nullable UUID log;

    public LogEntries(LogKey key, SecureRandom random) {
        this.key = key;
        this.random = random;
    }

    public static String outline(long block) {
        return INDEX + block;
    }

    public static String group(long group) {
        return INDEX + "group." + group;
    }

    public static String positions(long block) {
        return INDEX + block + ".positions";
    }

    /** Removes the index of the blocks that end between two records which are being deleted. */
    static void dropIndex(StoreWriter tx, long from, long before) {
        for (long block = from / BLOCK; block < before / BLOCK; block++) {
            tx.removeEntry(Scopes.STORE, outline(block));
            tx.removeEntry(Scopes.STORE, positions(block));
            if ((block + 1) % GROUP == 0) {
                tx.removeEntry(Scopes.STORE, group(block / GROUP));
            }
        }
    }

    public Optional<byte[]> load(StoreReader tx, String name) {
        try {
            UUID known = log;
            return entry(name).loadBytes(tx, known == null ? log(tx) : known, key);
        } catch (HsmException e) {
            return Optional.empty();
        }
    }

    /** Fails in a store that has been retired, which has no head. */
    public void save(StoreWriter tx, String name, byte[] content) {
        entry(name).saveBytes(tx, log(tx), content, key, random);
    }

    /** The keys that sign checkpoints are sealed in the same way, and this class's callers must not see them. */
    private static SealedEntry entry(String name) {
        if (name.equals(CheckpointKeys.ENTRY.name())) {
            throw new IllegalArgumentException(name + " holds keys");
        }
        return new SealedEntry(name);
    }

    /** The id of the store's log. */
    public UUID log(StoreReader tx) {
        try {
            UUID id = AuditHead.parse(tx.entry(Scopes.STORE, AuditHead.ENTRY).orElse(new byte[0]))
                    .log();
            log = id;
            return id;
        } catch (CborException e) {
            throw Fault.DEVICE_ERROR.because("the audit log's head is missing or damaged", e);
        }
    }
}
