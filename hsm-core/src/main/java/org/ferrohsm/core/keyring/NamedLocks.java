// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Lets calls about the same thing take turns, without holding up any others. */
final class NamedLocks {
    private record Entry(Object monitor, int users) {}

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    void run(String name, Runnable work) {
        with(name, () -> {
            work.run();
            return name;
        });
    }

    <T> T with(String name, Supplier<T> work) {
        Entry entry = entries.merge(
                name, new Entry(new Object(), 1), (held, fresh) -> new Entry(held.monitor, held.users + 1));
        try {
            synchronized (entry.monitor) {
                return work.get();
            }
        } finally {
            entries.computeIfPresent(
                    name, (same, held) -> held.users == 1 ? null : new Entry(held.monitor, held.users - 1));
        }
    }
}
