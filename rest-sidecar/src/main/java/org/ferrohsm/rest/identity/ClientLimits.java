// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.identity;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.ferrohsm.rest.http.Account;
import org.ferrohsm.rest.http.Problem;

/**
 * One client's rate, its requests in progress, and its account. The rate follows the generic cell rate algorithm, with bursts of two seconds. A
 * batch may overdraw, and the client then waits for longer.
 */
final class ClientLimits {
    private static final long BURST = TimeUnit.SECONDS.toNanos(2);

    private final Account account;
    private final long interval;
    private final LongSupplier nanos;
    private final AtomicLong paidUntil;
    private final Semaphore permits;

    ClientLimits(Account account, int perSecond, int concurrency, LongSupplier nanos) {
        this.account = account;
        this.interval = TimeUnit.SECONDS.toNanos(1) / perSecond;
        this.nanos = nanos;
        this.paidUntil = new AtomicLong(nanos.getAsLong());
        this.permits = new Semaphore(concurrency);
    }

    Account account() {
        return account;
    }

    /** Counts a request until {@link #leave}, or refuses it. */
    void enter() {
        long now = nanos.getAsLong();
        if (paidUntil.getAndUpdate(until -> until - now >= BURST ? until : Math.max(until, now) + interval) - now
                >= BURST) {
            throw new Problem(
                    429, "rate-limited", "this client is making more calls than serve.rate allows: slow down");
        }
        if (!permits.tryAcquire()) {
            throw new Problem(
                    429,
                    "too-many-at-once",
                    "this client has as many requests in progress as serve.concurrency allows: wait for one to finish");
        }
    }

    void leave() {
        permits.release();
    }

    /** Counts further calls in a request that has been admitted. */
    void charge(int calls) {
        paidUntil.addAndGet(calls * interval);
    }
}
