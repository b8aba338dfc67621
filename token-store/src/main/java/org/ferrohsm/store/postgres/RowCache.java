// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.support.Outcome;

/**
 * Small values from one state of the store. Its first query also fetches the usual rows, which are those that several of the last
 * states were asked for, because calls keep reading the same rows.
 */
final class RowCache {
    /** After this many queries for single rows, all rows are dropped, so that a scan does not fill the memory. */
    private static final int MAX_MISSES = 1024;

    private static final int MAX_PREFETCHED_BYTES = 16 << 20;
    private static final int ROW_BYTES = 128;
    private static final int ROWS_PER_QUERY = 500;
    private static final int MAX_USUAL = 48;
    private static final int MAX_AGES = 256;

    /** For how many states a row is remembered after its last use. */
    private static final int MAX_AGE = 3;

    private final Map<RowKey, Optional<byte[]>> rows = new ConcurrentHashMap<>();

    /** How many states ago each row was last used. */
    private final Map<RowKey, Integer> ages = new ConcurrentHashMap<>();

    private final Set<RowKey> usual = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasAskedForUsual = new AtomicBoolean();
    private final Outcome usualFetched = new Outcome();
    private final AtomicInteger misses = new AtomicInteger();
    private final AtomicLong prefetchedBytes = new AtomicLong();

    /** An empty cache for a later state. */
    RowCache next() {
        RowCache next = new RowCache();
        ages.forEach((key, age) -> {
            if (age < MAX_AGE) {
                next.ages.put(key, age + 1);
                if (usual.contains(key)) {
                    next.usual.add(key);
                }
            }
        });
        return next;
    }

    Optional<byte[]> get(RowKey key, PostgresReader reader) {
        used(key);
        Optional<byte[]> value = rows.get(key);
        return (value != null ? value : miss(key, reader)).map(byte[]::clone);
    }

    /** A value that is there and has been fetched already. It counts as used either way, so that a later state may have it. */
    Optional<byte[]> ifFetched(RowKey key) {
        used(key);
        return rows.getOrDefault(key, Optional.empty());
    }

    /** Whether a value has been fetched, and is not there. */
    boolean lacks(RowKey key) {
        return Optional.empty().equals(rows.get(key));
    }

    private void used(RowKey key) {
        Integer age = ages.size() < MAX_AGES ? ages.put(key, 0) : ages.replace(key, 0);
        if (age != null && age > 0 && usual.size() < MAX_USUAL) {
            usual.add(key);
        }
    }

    private Optional<byte[]> miss(RowKey key, PostgresReader reader) {
        if (misses.incrementAndGet() > MAX_MISSES) {
            clear();
        }
        if (hasAskedForUsual.get()) {
            usualFetched.await();
            Optional<byte[]> value = rows.get(key);
            if (value != null) {
                return value;
            }
        }
        return fetch(List.of(key), reader).get(0);
    }

    /** See {@link org.ferrohsm.store.api.StoreReader#prefetch}. */
    void prefetch(Collection<RowKey> keys, PostgresReader reader) {
        keys.forEach(this::used);
        List<RowKey> missing =
                keys.stream().distinct().filter(key -> !rows.containsKey(key)).toList();
        for (int at = 0; at < missing.size() && prefetchedBytes.get() < MAX_PREFETCHED_BYTES; at += ROWS_PER_QUERY) {
            for (Optional<byte[]> value :
                    fetch(missing.subList(at, Math.min(at + ROWS_PER_QUERY, missing.size())), reader)) {
                prefetchedBytes.addAndGet(
                        ROW_BYTES + value.map(bytes -> bytes.length).orElse(0));
            }
        }
    }

    /** Returns the values of {@code keys} first. */
    private List<Optional<byte[]>> fetch(List<RowKey> keys, PostgresReader reader) {
        boolean isFirst = hasAskedForUsual.compareAndSet(false, true);
        try {
            RowQuery query = new RowQuery(
                    isFirst
                            ? Stream.concat(keys.stream(), usual.stream())
                                    .distinct()
                                    .toList()
                            : keys);
            List<Optional<byte[]>> values = query.send(reader);
            if (reader.isConsistent()) {
                keep(query, values);
            }
            return values;
        } finally {
            if (isFirst) {
                usualFetched.completeBy(() -> {});
            }
        }
    }

    /** The query for the usual rows, which the caller sends together with another and hands to {@link #keep}. */
    RowQuery takeUsual() {
        hasAskedForUsual.set(true);
        usualFetched.completeBy(() -> {});
        return new RowQuery(List.copyOf(usual));
    }

    void keep(RowQuery query, List<Optional<byte[]>> values) {
        for (int i = 0; i < values.size(); i++) {
            if (RowQuery.isSmall(values.get(i))) {
                rows.put(query.keys().get(i), values.get(i));
            } else {
                ages.remove(query.keys().get(i));
            }
        }
    }

    /** Takes a value that the transaction has sent. */
    void written(RowKey key, Optional<byte[]> value) {
        rows.computeIfPresent(key, (same, before) -> RowQuery.isSmall(value) ? value : null);
    }

    void forget(RowKey key) {
        rows.remove(key);
    }

    void clear() {
        rows.clear();
        misses.set(0);
        prefetchedBytes.set(0);
    }
}
