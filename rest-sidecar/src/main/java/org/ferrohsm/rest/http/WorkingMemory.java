// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One client's way to the working memory. Its calls first queue among themselves for half of that memory, so another client's call
 * never stands behind more than that. A call that needs more than half runs without the client's others.
 */
final class WorkingMemory {
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(30);

    private final Semaphore all;
    private final int allKib;
    private final Semaphore own;

    WorkingMemory(Semaphore all, int allKib) {
        this.all = all;
        this.allKib = allKib;
        this.own = new Semaphore(allKib / 2, true);
    }

    /** False if the wait is too long. A call must hold no working memory while it waits, or two could wait for each other. */
    boolean acquire(long bytes) {
        long began = System.nanoTime();
        if (!acquire(own, kib(bytes, allKib / 2), PATIENCE)) {
            return false;
        }
        if (!acquire(all, kib(bytes, allKib), PATIENCE - (System.nanoTime() - began))) {
            own.release(kib(bytes, allKib / 2));
            return false;
        }
        return true;
    }

    void release(long bytes) {
        all.release(kib(bytes, allKib));
        own.release(kib(bytes, allKib / 2));
    }

    private static int kib(long bytes, int most) {
        return (int) Math.min((bytes + 1023) / 1024, most);
    }

    private static boolean acquire(Semaphore queue, int kib, long nanos) {
        try {
            return queue.tryAcquire(kib, nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
