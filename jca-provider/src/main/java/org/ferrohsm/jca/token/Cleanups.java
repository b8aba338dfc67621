// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What to release when keys and engines become unreachable. A pending action keeps the application's classes in memory, and
 * with them any key in a static field. So all actions are cancelled at logout, which has released everything anyway.
 */
public final class Cleanups {
    private static final Cleaner CLEANER = Cleaner.create();

    private final Map<Object, Cleaner.Cleanable> pending = new ConcurrentHashMap<>();

    Cleanups() {}

    /** Runs {@code action}, which must not refer to {@code owner}, at most once. */
    public Cleaner.Cleanable register(Object owner, Runnable action) {
        Object id = new Object();
        Cleaner.Cleanable cleanable = CLEANER.register(owner, () -> {
            if (pending.remove(id) != null) {
                action.run();
            }
        });
        try {
            pending.put(id, cleanable);
            return cleanable;
        } finally {
            Reference.reachabilityFence(owner);
        }
    }

    void cancelAll() {
        pending.forEach((id, cleanable) -> {
            pending.remove(id);
            cleanable.clean();
        });
    }
}
