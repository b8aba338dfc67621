// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.quota;

import java.util.concurrent.atomic.AtomicLong;

/** The part of a user's memory that one session, token or connection occupies. */
public final class MemoryCharge {
    private final AtomicLong total;
    private volatile long bytes;
    private boolean released;

    MemoryCharge(AtomicLong total) {
        this.total = total;
    }

    /** Replaces the amount. Does nothing after {@link #release}, which another thread may have called meanwhile. */
    public void set(long now) {
        if (now != bytes) {
            change(now);
        }
    }

    private synchronized void change(long now) {
        if (!released) {
            total.addAndGet(now - bytes);
            bytes = now;
        }
    }

    /** Gives the memory back for good. */
    public synchronized void release() {
        change(0);
        released = true;
    }
}
