// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.log.LongestHead;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.store.DryRun;
import org.ferrohsm.store.WriteCheck;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreLayer;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.jspecify.annotations.Nullable;

/**
 * A store whose rows get an outer envelope under the current root key. Its users see the same rows before, during and after a
 * rotation, and keep using {@link #innerKey}.
 */
public final class LayeredStore extends StoreLayer {
    private final KnownKeys known;
    private final SecureRandom random;
    private final LongestHead longest = new LongestHead();
    private final WriteCheck writes;
    private volatile @Nullable Interceptor interceptor;

    // Not static: a thread may be in a transaction of one store and read another.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable LayeredReader> transaction = new ThreadLocal<>();

    /**
     * Takes {@code raw} and {@code keys} over.
     *
     * @param seals where the new root key comes from after another process has rotated it
     */
    public LayeredStore(TokenStore raw, RootKeys keys, SealKeySource seals, LongSupplier nanos, SecureRandom random) {
        super(raw);
        this.known = new KnownKeys(keys, raw.location(), seals, nanos);
        this.random = random;
        this.writes = new WriteCheck(raw);
    }

    /** The key from which tokens, governance and the audit log derive theirs. */
    public RootKey innerKey() {
        return known.latest().first();
    }

    /** Knows this store's transactions, so that the audit log can refuse to go back. */
    public LongestHead longestHead() {
        return longest;
    }

    /** Sees every write of this process. */
    public WriteCheck writeCheck() {
        return writes;
    }

    /** The root keys in this thread's transaction, or else the newest ones. They are wiped when the store is closed. */
    public RootKeys keys() {
        return readLayered(LayeredReader::keys);
    }

    /** Whether the root entry is known to be undamaged without opening a seal. */
    public boolean hasAuthenticRoot() {
        return known.isAuthentic(keys().entry());
    }

    /** Refuses the root entry of a rotation that has ended, which would make the old key valid again. */
    public void requireGenuineRotation() {
        if (known.latest().isRotating()
                && read(EntryKind.LOG_HEAD.inStore()::stored)
                        .filter(head -> head.length > 0)
                        .isEmpty()) {
            throw known.replaced(null);
        }
    }

    /** The seals, not yet authenticated, if they hold a new root key that this process cannot get. */
    public Optional<RootEntry> unopenedSeals() {
        try {
            keys();
            return Optional.empty();
        } catch (MissingRootKeyException e) {
            return Optional.of(e.entry);
        }
    }

    /** Whether the last attempt to get a new root key failed. Reads nothing. */
    public boolean isKeyMissing() {
        return known.isKeyMissing();
    }

    /** Makes a root key available that was just generated or unsealed. It stays the caller's. */
    public void offer(RootKey key) {
        known.offer(key);
    }

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        return readLayered(work);
    }

    @Override
    public <T> T lookup(Function<? super StoreReader, T> work) {
        if (transaction.get() != null) {
            return read(work);
        }
        RootKeys assumed = known.latest();
        try {
            return longest.reading(() -> raw.lookup(tx -> run(new LayeredReader(tx, known, assumed), work)));
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.DAMAGED) {
                throw e;
            }
            // Its snapshot may be older than the root key that another thread has seen, which looks like a rollback.
            return read(work);
        }
    }

    private <T> T readLayered(Function<? super LayeredReader, T> work) {
        LayeredReader joined = transaction.get();
        if (joined != null) {
            return work.apply(joined);
        }
        RootKeys assumed = known.latest();
        return longest.reading(() -> raw.read(tx -> run(new LayeredReader(tx, known, assumed), work)));
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        Interceptor around = interceptor;
        return around == null ? writeLayered(work) : around.write(this::writeLayered, work);
    }

    /**
     * Runs {@code work} as a {@link DryRun}, which takes no lock and changes nothing.
     *
     * @return the rows that it has touched
     */
    public List<RowKey> dryRun(Consumer<? super StoreWriter> work) {
        RootKeys assumed = known.latest();
        return longest.reading(() -> raw.read(tx -> {
            DryRun changes = new DryRun(tx);
            RootKeys keys = new LayeredReader(tx, known, assumed).keys();
            return run(new LayeredWriter(changes, known, keys, random), writer -> {
                work.accept(writer);
                return changes.touched();
            });
        }));
    }

    /** From now on every write passes {@code around}, except those that only re-encrypt rows. */
    public void intercept(Interceptor around) {
        interceptor = around;
    }

    /** Can watch a write, and add to its transaction. */
    public interface Interceptor {
        <T> T write(Writes writes, Function<? super StoreWriter, T> work);
    }

    /** Runs and commits a write. */
    public interface Writes {
        <T> T write(Function<? super StoreWriter, T> work);
    }

    /** Either the result of a write with the keys that it left, or the root entry that kept it from starting. */
    private sealed interface Attempt<T> {}

    private record Written<T>(T result, RootKeys keys) implements Attempt<T> {}

    private record UnknownKey<T>(byte[] entry) implements Attempt<T> {}

    /** Checks the root key under the write lock, so that no process can write under an old one, however long it was paused. */
    <T> T writeLayered(Function<? super LayeredWriter, T> work) {
        // Each further round takes another complete rotation.
        while (true) {
            RootKeys floor = known.latest();
            Attempt<T> attempt = longest.writing(() -> writes.write(tx -> attempt(tx, floor, work)));
            if (attempt instanceof Written<T> written) {
                known.committed(written.keys);
                return written.result;
            }
            known.obtain(((UnknownKey<T>) attempt).entry, floor);
        }
    }

    private <T> Attempt<T> attempt(StoreWriter tx, RootKeys floor, Function<? super LayeredWriter, T> work) {
        byte[] entry = LayeredReader.rootEntry(tx);
        RootKeys keys = known.find(entry, floor);
        if (keys == null) {
            return new UnknownKey<>(entry);
        }
        LayeredWriter writer = new LayeredWriter(tx, known, keys, random);
        T result = run(writer, work);
        return new Written<>(result, writer.keys());
    }

    /** Writes to a store that has no root entry yet, under the keys of a backup. */
    public <T> T restore(Function<? super StoreWriter, T> work) {
        return raw.write(tx -> run(new LayeredWriter(tx, known, known.latest(), random), work));
    }

    private <R extends LayeredReader, T> T run(R tx, Function<? super R, T> work) {
        transaction.set(tx);
        try {
            return work.apply(tx);
        } finally {
            // After remove(), the next get() would allocate.
            transaction.set(null);
        }
    }

    @Override
    public void close() {
        try {
            raw.close();
        } finally {
            known.close();
        }
    }

    @Override
    public int rewinds() {
        return longest.rewinds();
    }
}
