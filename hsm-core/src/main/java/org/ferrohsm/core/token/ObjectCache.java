// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * A cache of one token's opened objects, each valid while the store says that its version is the newest. While the store's revision
 * has not moved, nothing is asked.
 */
final class ObjectCache {
    private static final class Opened {
        final HsmObject object;
        volatile long goodAt;

        /** If not, its commit may fail, and another change may get the same version. */
        final boolean wasCommitted;

        /** Whether somebody asked for it again since the last sweep. */
        volatile boolean wanted;

        Opened(HsmObject object, long goodAt) {
            this.object = object;
            this.goodAt = goodAt;
            this.wasCommitted = !TokenStore.isUncommitted(goodAt);
        }
    }

    /** Objects that are kept open at most, but for what is added while a sweep runs. */
    static final int LIMIT = 4096;

    /** What a sweep leaves. */
    private static final int AFTER_SWEEP = LIMIT / 8 * 7;

    /** Large objects are swept before there are {@link #LIMIT} of them. */
    private static final long MOST_BYTES = 32 << 20;

    private final Transactions store;
    private final AtomicLong bytes = new AtomicLong();
    private final BiFunction<UUID, UUID, Optional<ObjectRow>> rows;
    private final ObjectSealer sealer;
    private final ConcurrentHashMap<UUID, Opened> opened = new ConcurrentHashMap<>();
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private volatile int rewinds;

    /** {@code rows} gives the row of an object by the ids of both. */
    ObjectCache(Transactions store, BiFunction<UUID, UUID, Optional<ObjectRow>> rows, ObjectSealer sealer) {
        this.store = store;
        this.rows = rows;
        this.sealer = sealer;
    }

    /**
     * The object's newest version, or null if it is gone.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if it has been changed or damaged
     */
    @Nullable
    HsmObject get(UUID id, TokenKeys keys) {
        long revision = store.revision();
        if (rewinds != store.rewinds()) {
            clear();
            rewinds = store.rewinds();
        }
        Opened known = opened.get(id);
        if (known != null && known.goodAt == revision) {
            if (!known.wanted) {
                known.wanted = true;
            }
            return known.object;
        }
        if (known != null && known.wasCommitted) {
            OptionalLong version = store.lookup(reader -> reader.objectVersion(keys.token(), id));
            if (version.isPresent() && version.getAsLong() == known.object.version()) {
                known.goodAt = revision;
                known.wanted = true;
                return known.object;
            }
        }
        if (known != null) {
            forget(id);
        }
        Optional<ObjectRow> row = rows.apply(keys.token(), id);
        return row.isEmpty() ? null : keep(sealer.open(row.get(), keys), revision);
    }

    private HsmObject keep(HsmObject object, long revision) {
        long size = object.footprint();
        Opened mine = new Opened(object, revision);
        Opened other = opened.putIfAbsent(object.id(), mine);
        if (other == null || !other.wasCommitted || other.object.version() != object.version()) {
            if (other != null) {
                dropped(opened.put(object.id(), mine));
            }
            if (bytes.addAndGet(size) > MOST_BYTES || opened.mappingCount() > LIMIT) {
                sweep();
            }
            return object;
        }
        object.close();
        return other.object;
    }

    /**
     * Lets go of objects that nobody asked for since the last sweep ("second chance"), as many as are too many; one
     * thread sweeps, the others go on.
     */
    private void sweep() {
        if (!sweeping.compareAndSet(false, true)) {
            return;
        }
        try {
            for (int pass = 0; pass < 2; pass++) {
                for (Map.Entry<UUID, Opened> entry : opened.entrySet()) {
                    if (entry.getValue().wanted) {
                        entry.getValue().wanted = false;
                    } else if (opened.mappingCount() > AFTER_SWEEP || bytes.get() > MOST_BYTES / 8 * 7) {
                        forget(entry.getKey());
                    }
                }
            }
        } finally {
            sweeping.set(false);
        }
    }

    /** How many objects are open. */
    long size() {
        return opened.mappingCount();
    }

    /** Lets go of all objects without wiping them. */
    void clear() {
        opened.keySet().forEach(this::forget);
    }

    /** Lets go of an object without wiping it: an operation of another thread may hold it still. */
    void forget(UUID id) {
        dropped(opened.remove(id));
    }

    private void dropped(@Nullable Opened entry) {
        if (entry != null) {
            bytes.addAndGet(-entry.object.footprint());
        }
    }

    /** Roughly the bytes that the open objects occupy. */
    long footprint() {
        return bytes.get();
    }

    /** Wipes the private objects: their user has logged out. */
    void closePrivate() {
        opened.forEach((id, entry) -> {
            if (entry.object.isPrivate()) {
                forget(id);
                entry.object.close();
            }
        });
    }
}
