// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreLayer;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * The store layer that checks a token's rows against the audit log as they are read. Services read and write through
 * it, by way of {@link Transactions}, so a new kind of entry needs no check of its own (ADR 79).
 */
public final class CheckedStore extends StoreLayer implements Transactions.Checked {
    private record Remembered(long revision, Confirmed confirmed) {}

    final Coverage coverage;
    private final LayeredStore layered;
    private final Map<UUID, Remembered> remembered = new ConcurrentHashMap<>();

    // The current thread's transaction. It is not static, because a thread may read one store while it is in a
    // transaction of another.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable CheckedReader> transaction = new ThreadLocal<>();

    public CheckedStore(LayeredStore raw, Coverage coverage) {
        super(raw);
        this.layered = raw;
        this.coverage = coverage;
    }

    /**
     * Returns the token's cached state if it was confirmed at this revision of the store, and otherwise null. The cache
     * spares most reads a look at the audit log.
     */
    @Nullable
    Confirmed recall(UUID token, long revision) {
        Remembered known = remembered.get(token);
        return known != null && known.revision == revision ? known.confirmed : null;
    }

    void remember(UUID token, long revision, Confirmed confirmed) {
        remembered.put(token, new Remembered(revision, confirmed));
    }

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        return reading(work, false);
    }

    @Override
    public <T> T lookup(Function<? super StoreReader, T> work) {
        return reading(work, true);
    }

    private <T> T reading(Function<? super StoreReader, T> work, boolean isLookup) {
        CheckedReader joined = transaction.get();
        if (joined != null) {
            return work.apply(joined);
        }
        Function<StoreReader, T> checked = tx -> run(new CheckedReader(this, new RepeatedReads(tx)), work);
        try {
            return isLookup ? raw.lookup(checked) : raw.read(checked);
        } catch (CheckedReader.NeedsRepair e) {
            // Repeat the work in a write transaction, which rebuilds the missing pages of the hash tree.
            return write(work);
        }
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        return raw.write(tx -> run(new CheckedWriter(this, tx), writer -> {
            T result = work.apply(writer);
            writer.finish();
            return result;
        }));
    }

    @Override
    public List<RowKey> dryRun(Consumer<? super StoreWriter> work) {
        return layered.dryRun(tx -> run(new CheckedWriter(this, tx), writer -> {
            work.accept(writer);
            return true;
        }));
    }

    private <R extends CheckedReader, T> T run(R tx, Function<? super R, T> work) {
        transaction.set(tx);
        try {
            return work.apply(tx);
        } finally {
            // This sets null instead of calling remove(), after which the next get() would allocate.
            transaction.set(null);
        }
    }
}
