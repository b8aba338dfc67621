// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.ferrohsm.bridge.platform.ThreadClocks;

/**
 * Divides processor time among users, so that more threads gain nothing. A user may use what the others leave, less room for them to double,
 * and always an equal share. One share is left for the clients themselves and for Java's collector. On a busy machine the daemon
 * gets fewer cores than there are, so only those that it really gets are divided.
 *
 * <p>A user with more active threads than there are cores also causes work that no clock of theirs shows: collections, commits and
 * context switches. Their guaranteed share is halved while somebody with fewer threads is busy.
 *
 * <p>Whichever calling thread finds a sample due takes it, so an idle daemon does nothing and no call waits for a lock.
 */
final class ProcessorShares {
    static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final double SECOND = 1e9;
    /** What a user can save up for a burst. */
    private static final double MOST_CREDIT = SECOND / 4;
    /** Bounds the pause after a long call. */
    private static final double MOST_DEBT = 20 * SECOND;
    /** The part of a core from which a user counts as busy. */
    private static final double BUSY = 0.01;

    private final int cores;
    private final LongSupplier nanoTime;
    private final List<Share> shares = new CopyOnWriteArrayList<>();
    private final ReentrantLock sampling = new ReentrantLock();

    private volatile long sampledAt;

    /** The cores that calls would have used on an idle machine, averaged like each user's load. */
    private double demand;

    ProcessorShares(int cores, LongSupplier nanoTime) {
        this.cores = cores;
        this.nanoTime = nanoTime;
        this.sampledAt = nanoTime.getAsLong();
    }

    /** Adds a user. */
    Share add() {
        Share share = new Share();
        shares.add(share);
        return share;
    }

    private void sampleIfDue(long now) {
        if (now - sampledAt < SAMPLE_NANOS || !sampling.tryLock()) {
            return;
        }
        try {
            long elapsed = now - sampledAt;
            if (elapsed >= SAMPLE_NANOS) {
                sampledAt = now;
                sample(now, elapsed);
            }
        } finally {
            sampling.unlock();
        }
    }

    private void sample(long now, long elapsed) {
        double load = 0;
        int busy = 0;
        long wanted = 0;
        double demands = 0;
        boolean modestUserIsBusy = false;
        for (Share share : shares) {
            share.sample(now, elapsed);
            load += share.load;
            wanted += share.wanted;
            demands += share.demand;
            busy += share.demand > BUSY ? 1 : 0;
            modestUserIsBusy |= share.demand > BUSY && share.activeThreads <= cores;
        }
        demand = average(demand, Math.min(wanted, cores * elapsed), elapsed);
        double capacity = demand > load ? cores * load / demand : cores;
        for (Share share : shares) {
            int others = busy - (share.demand > BUSY ? 1 : 0);
            double equal = Math.min(cores / (others + 2.0), capacity / (others + 1));
            double guaranteed = modestUserIsBusy && share.activeThreads > cores ? equal / 2 : equal;
            double allowed = Math.max(guaranteed, capacity - 2 * (demands - share.demand));
            long cost = share.used + share.surcharges.getAndSet(0);
            share.balance = Math.max(-MOST_DEBT, Math.min(MOST_CREDIT, share.balance + allowed * elapsed - cost));
        }
    }

    private static double average(double before, long nanos, long elapsed) {
        return before + ((double) nanos / elapsed - before) * Math.min(1, elapsed / SECOND);
    }

    /** One user's processor time. */
    final class Share {
        private final Set<Meter> meters = ConcurrentHashMap.newKeySet();
        private final AtomicLong unsampled = new AtomicLong();
        private final AtomicLong queued = new AtomicLong();
        private final AtomicLong surcharges = new AtomicLong();
        /** Nanoseconds in the last sample. */
        private long used;
        /** The same, plus the time spent waiting for a processor. */
        private long wanted;
        /** Cores in use, averaged over about a second. */
        private double load;
        /** The same for {@link #wanted}. */
        private double demand;

        private int activeThreads;

        private volatile double balance = MOST_CREDIT;

        /** Charges time that no clock of the user's threads shows. */
        void surcharge(long nanos) {
            surcharges.addAndGet(nanos);
        }

        /** Whether there is another user. */
        boolean isContended() {
            return shares.size() > 1;
        }

        /** Counts a thread's time for this user until the meter is closed. */
        Meter meter(ThreadClocks clocks) {
            Meter meter = new Meter(this, clocks);
            meters.add(meter);
            return meter;
        }

        private void sample(long now, long elapsed) {
            activeThreads = 0;
            for (Meter meter : meters) {
                // Reading a clock is a system call, and most connections are idle.
                if (now - elapsed - meter.activeAt < SECOND / 5) {
                    activeThreads++;
                    if (meter.read()) {
                        meter.activeAt = now;
                    }
                }
            }
            used = unsampled.getAndSet(0);
            wanted = used + queued.getAndSet(0);
            load = average(load, used, elapsed);
            demand = average(demand, wanted, elapsed);
        }
    }

    /** One thread's processor time. */
    final class Meter {
        private final Share share;
        private final ThreadClocks clocks;
        private long seen;
        private long seenQueued;
        private long sinceQueued;
        private volatile long activeAt = nanoTime.getAsLong();

        private Meter(Share share, ThreadClocks clocks) {
            this.share = share;
            this.clocks = clocks;
            this.seen = clocks.running().getAsLong();
            this.seenQueued = clocks.queued().getAsLong();
        }

        /** Notes that the thread has work, and says whether its user has time left for it. */
        boolean mayRun() {
            long now = nanoTime.getAsLong();
            activeAt = now;
            sampleIfDue(now);
            return share.balance >= 0;
        }

        private synchronized boolean read() {
            long more = Math.max(0, clocks.running().getAsLong() - seen);
            seen += more;
            share.unsampled.addAndGet(more);
            sinceQueued += more;
            // This clock is a file, so it is read only after half a millisecond of work.
            if (sinceQueued > SECOND / 2000) {
                long waited = Math.max(0, clocks.queued().getAsLong() - seenQueued);
                seenQueued += waited;
                share.queued.addAndGet(waited);
                sinceQueued = 0;
            }
            return more > 0;
        }

        void close() {
            share.meters.remove(this);
            read();
        }
    }
}
