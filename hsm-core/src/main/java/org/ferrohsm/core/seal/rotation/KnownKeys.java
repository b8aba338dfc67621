// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.store.api.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The root keys that this process has. A new one only ever comes from a seal: if it could be computed from the old one, a thief of
 * that could follow too. Old ones are kept for snapshots that are still being read.
 */
final class KnownKeys implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long LONGEST_TRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String location;
    private final RootEntry opened;
    private final SealKeySource seals;
    private final LongSupplier nanos;
    private final List<RootKey> offered = new CopyOnWriteArrayList<>();
    private final List<RootKeys> verified = new CopyOnWriteArrayList<>();
    private final AtomicReference<RootKeys> latest;

    private final AtomicLong nextTry = new AtomicLong();

    /** Why the newest root key is missing; null if it is not. */
    private volatile @Nullable MissingRootKeyException failure;

    /** Takes {@code keys} over. */
    KnownKeys(RootKeys keys, String location, SealKeySource seals, LongSupplier nanos) {
        this.location = location;
        this.opened = keys.entry();
        this.seals = seals;
        this.nanos = nanos;
        latest = new AtomicReference<>(keys);
        verified.add(keys);
        offered.add(keys.current());
    }

    /** The newest keys that are known to be committed. */
    RootKeys latest() {
        return Objects.requireNonNull(latest.get());
    }

    void committed(RootKeys keys) {
        RootKeys before = latest();
        while (keys.stage() > before.stage() && !latest.compareAndSet(before, keys)) {
            before = latest();
        }
    }

    /** Adds a copy of a key, which is used once an entry turns out to be its own. */
    void offer(RootKey key) {
        offered.add(key.copy());
    }

    /**
     * The keys of a stored entry, or null if a seal has to be opened for them. Never waits.
     *
     * @param floor what {@link #latest} was before the entry's transaction began
     */
    @Nullable
    RootKeys find(byte[] stored, RootKeys floor) {
        RootKeys keys = verify(stored, floor);
        if (keys != null && !keys.follows(floor)) {
            throw replaced(null);
        }
        return keys;
    }

    private @Nullable RootKeys verify(byte[] stored, RootKeys floor) {
        for (RootKeys keys : verified) {
            if (keys.entry().isEncodedAs(stored)) {
                return keys;
            }
        }
        RootEntry entry = parse(stored);
        for (RootKey key : offered) {
            if (entry.isOf(key)) {
                RootKeys keys = RootKeys.of(entry, key);

                verified.add(0, keys);
                return keys;
            }
        }
        if (entry.version() <= floor.current().version()) {
            throw replaced(null);
        }
        return null;
    }

    /** Like {@link #find}, but opens a seal if necessary. That can take seconds, so the caller must not hold the write lock. */
    RootKeys obtain(byte[] stored, RootKeys floor) {
        RootKeys keys = find(stored, floor);
        if (keys == null) {
            MissingRootKeyException before = failure;
            if (before != null && before.entry.isEncodedAs(stored) && !takeRetry()) {
                throw before;
            }
            keys = unseal(stored, floor, before);
        }
        if (failure != null) {
            failure = null;
        }
        return keys;
    }

    /**
     * Whether a verified entry is known to be undamaged. One of format 1 has no MAC, so its seal must be in an entry that has one,
     * or in the one that this process has opened at its start.
     */
    boolean isAuthentic(RootEntry entry) {
        return entry.hasMac()
                || Stream.concat(
                                Stream.of(opened),
                                verified.stream().map(RootKeys::entry).filter(RootEntry::hasMac))
                        .flatMap(known -> known.slots().stream())
                        .anyMatch(slot -> entry.isEncodedAs(slot.wrappedRoot()));
    }

    boolean isKeyMissing() {
        return failure != null;
    }

    /** Lets one caller try again. The others fail at once, instead of queueing for a key service that hangs. */
    private boolean takeRetry() {
        long due = nextTry.get();
        long now = nanos.getAsLong();
        return now - due >= 0 && nextTry.compareAndSet(due, now + LONGEST_TRY_NANOS);
    }

    private synchronized RootKeys unseal(byte[] stored, RootKeys floor, @Nullable MissingRootKeyException before) {
        RootKeys keys = find(stored, floor);
        if (keys != null) {
            return keys;
        }
        MissingRootKeyException meanwhile = failure;
        if (meanwhile != null && !meanwhile.equals(before)) {
            throw meanwhile;
        }
        RootEntry entry = parse(stored);
        try {
            offered.add(open(entry));
        } catch (HsmException e) {
            MissingRootKeyException missing = new MissingRootKeyException(entry, e);
            nextTry.set(nanos.getAsLong() + RETRY_NANOS);
            failure = missing;
            throw missing;
        }
        return Objects.requireNonNull(find(stored, floor));
    }

    private RootKey open(RootEntry entry) {
        return entry.slots().stream()
                .flatMap(slot -> offered.stream().map(slot::reopen))
                .flatMap(Optional::stream)
                .findFirst()
                .map(key -> key.verifying(entry, location))
                .orElseGet(() -> seals.open(entry, location));
    }

    private RootEntry parse(byte[] stored) {
        try {
            return RootEntry.parse(stored, location);
        } catch (HsmException e) {
            throw replaced(e);
        }
    }

    StoreException replaced(@Nullable Throwable cause) {
        return new StoreException(
                StoreException.Kind.DAMAGED,
                "the root key of " + location
                        + " is damaged, or another one has been put in its place: restore the store from a backup."
                        + " If a failover has lost a rotation of the root key, restart this process instead, and follow docs/runbooks/history.md",
                cause);
    }

    @Override
    public void close() {
        offered.forEach(RootKey::close);
        verified.forEach(RootKeys::close);
    }
}
