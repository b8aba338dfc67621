// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.ferrohsm.store.support.Outcome;

/**
 * Small values from one state of the store. Its first miss also fetches what was read in the last few states, because calls keep
 * reading the same rows.
 */
final class RowCache {
    private static final int MAX_ROWS = 1024;
    private static final int MAX_ROW_BYTES = 16_384;
    private static final int MAX_PREFETCHED = 48;

    /** For how many states a row is prefetched after its last use. */
    private static final int MAX_AGE = 3;

    private final Map<RowKey, Optional<byte[]>> rows = new ConcurrentHashMap<>();

    /** How many states ago each row was last used. */
    private final Map<RowKey, Integer> ages = new ConcurrentHashMap<>();

    private final AtomicBoolean prefetching = new AtomicBoolean();
    private final Outcome prefetched = new Outcome();

    /** An empty cache for a later state. */
    RowCache next() {
        RowCache next = new RowCache();
        ages.forEach((key, age) -> {
            if (age < MAX_AGE) {
                next.ages.put(key, age + 1);
            }
        });
        return next;
    }

    /** {@code isSameState} tells, after a fetch, whether its values belong in this cache. */
    Optional<byte[]> get(RowKey key, PostgresReader reader, BooleanSupplier isSameState) {
        if (ages.size() < MAX_PREFETCHED || ages.containsKey(key)) {
            ages.put(key, 0);
        }
        Optional<byte[]> value = rows.get(key);
        return (value != null ? value : miss(key, reader, isSameState)).map(byte[]::clone);
    }

    private Optional<byte[]> miss(RowKey key, PostgresReader reader, BooleanSupplier isSameState) {
        if (prefetching.compareAndSet(false, true)) {
            try {
                return fetch(
                        Stream.concat(Stream.of(key), ages.keySet().stream())
                                .distinct()
                                .toList(),
                        reader,
                        isSameState);
            } finally {
                prefetched.completeBy(() -> {});
            }
        }
        prefetched.await();
        Optional<byte[]> value = rows.get(key);
        return value != null ? value : fetch(List.of(key), reader, isSameState);
    }

    /** Returns the value of the first key. */
    private Optional<byte[]> fetch(List<RowKey> keys, PostgresReader reader, BooleanSupplier isSameState) {
        List<Optional<byte[]>> values = RowKey.fetch(reader, keys);
        if (isSameState.getAsBoolean()) {
            if (rows.size() > MAX_ROWS) {
                clear();
            }
            for (int i = 0; i < keys.size(); i++) {
                if (values.get(i).filter(bytes -> bytes.length > MAX_ROW_BYTES).isPresent()) {
                    ages.remove(keys.get(i));
                } else {
                    rows.put(keys.get(i), values.get(i));
                }
            }
        }
        return values.get(0);
    }

    void forget(RowKey key) {
        rows.remove(key);
    }

    void clear() {
        rows.clear();
    }
}
