// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.quota;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The part of a user's memory that one session, token or connection occupies. */
public final class MemoryCharge {
    private final @Nullable AtomicLong total;
    private volatile long bytes;
    private boolean released;

    /** Without a {@code total} it counts nothing. */
    MemoryCharge(@Nullable AtomicLong total) {
        this.total = total;
    }

    /** Replaces the amount. Does nothing after {@link #release}, which another thread may have called meanwhile. */
    public void set(long now) {
        if (total != null && now != bytes) {
            synchronized (this) {
                if (!released) {
                    total.addAndGet(now - bytes);
                    bytes = now;
                }
            }
        }
    }

    /** Gives the memory back for good. */
    public void release() {
        if (total != null) {
            synchronized (this) {
                set(0);
                released = true;
            }
        }
    }
}
