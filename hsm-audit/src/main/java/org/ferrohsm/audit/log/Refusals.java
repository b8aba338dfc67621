// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Keeps a program that repeats a refused call from filling the log. The first refusal is recorded at once. Identical ones are counted
 * until the session closes or a minute has passed, and then recorded together with the detail {@code repeats}.
 */
public final class Refusals {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Beyond this many different refusals in a minute, each gets its own record. */
    private static final int MOST = 4096;

    private record Count(long since, long repeats) {
        Count plus(Count other) {
            return new Count(since, repeats + other.repeats);
        }
    }

    private final AuditLog log;
    private final LongSupplier nanos;
    private final Map<AuditEvent, Count> counts = new ConcurrentHashMap<>();
    private volatile boolean counting = true;

    Refusals(AuditLog log, LongSupplier nanos) {
        this.log = log;
        this.nanos = nanos;
    }

    /** Records or counts a refusal. Not to be called inside a transaction. */
    public void record(AuditEvent refusal) {
        if (!countRepeat(refusal)) {
            log.append(refusal);
            watch(refusal);
        }
    }

    /** The same inside the caller's transaction. */
    public void record(StoreWriter tx, AuditEvent refusal) {
        if (!countRepeat(refusal)) {
            log.append(tx, refusal);
            watch(refusal);
        }
    }

    private boolean countRepeat(AuditEvent refusal) {
        return counts.computeIfPresent(refusal, (same, count) -> new Count(count.since, count.repeats + 1)) != null;
    }

    private void watch(AuditEvent refusal) {
        if (counting && counts.size() < MOST) {
            counts.putIfAbsent(refusal, new Count(nanos.getAsLong(), 0));
        }
    }

    /** Records the counts whose minute is over. */
    public void closeExpired() {
        long now = nanos.getAsLong();
        close((refusal, count) -> now - count.since >= WINDOW_NANOS);
    }

    /** Records the counts of some sessions. */
    public void closeSessions(Set<Long> sessions) {
        if (!counts.isEmpty()) {
            close((refusal, count) -> refusal.session() != null && sessions.contains(refusal.session()));
        }
    }

    /** Records all counts, and every later refusal at once. */
    public void recordEach() {
        counting = false;
        closeAll();
    }

    /** Records all counts. */
    public void closeAll() {
        close((refusal, count) -> true);
    }

    private void close(BiPredicate<AuditEvent, Count> due) {
        Map<AuditEvent, Count> closed = new HashMap<>();
        counts.forEach((refusal, seen) -> {
            Count count = due.test(refusal, seen) ? counts.remove(refusal) : null;
            if (count != null && count.repeats > 0) {
                closed.put(refusal, count);
            }
        });
        if (closed.isEmpty()) {
            return;
        }
        try {
            log.append(closed.entrySet().stream()
                    .map(each -> each.getKey().with("repeats", each.getValue().repeats))
                    .toList());
        } catch (HsmException e) {
            closed.forEach((refusal, count) -> counts.merge(refusal, count, Count::plus));
            throw e;
        }
    }
}
