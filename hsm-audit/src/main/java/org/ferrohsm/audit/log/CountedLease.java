// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.concurrent.atomic.AtomicLong;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.KeyDetails;
import org.ferrohsm.core.fault.Fault;

/** A lease whose opening is on record. Its uses are counted as they begin, without I/O and without a lock. */
final class CountedLease implements Lease {
    private static final long FROZEN = Long.MIN_VALUE;

    private final UsageLeases owner;
    private final LeaseKey key;
    private final KeyDetails details;
    private final LeaseTerms terms;
    private final long openedSeq;
    private final long deadlineNanos;
    private final long day;
    private final int rewinds;

    /** Uses begun, beyond the terms' maximum where some were refused; negative once frozen. */
    private final AtomicLong uses = new AtomicLong();

    private final AtomicLong failures = new AtomicLong();

    /** What {@link #uses} was when it was frozen. */
    private volatile long finalUses;

    /** A lease for the UTC {@code day}. Unless it only continues a use of the day before, its first use begins at once. */
    CountedLease(
            UsageLeases owner,
            LeaseKey key,
            KeyDetails details,
            LeaseTerms terms,
            long openedSeq,
            long openedNanos,
            long day,
            boolean continues) {
        this.owner = owner;
        this.day = day;
        this.rewinds = owner.longestHead().rewinds();
        this.uses.set(continues ? 0 : 1);
        this.key = key;
        this.details = details;
        this.terms = terms;
        this.openedSeq = openedSeq;
        this.deadlineNanos = openedNanos + terms.maxSeconds() * 1_000_000_000L;
    }

    LeaseKey key() {
        return key;
    }

    long openedSeq() {
        return openedSeq;
    }

    /** Begins a use; false if the lease covers no more. */
    boolean reserve(long nowNanos) {
        if (isExpired(nowNanos)) {
            return false;
        }
        long before = uses.getAndIncrement();
        return before >= 0 && before < terms.maxUses();
    }

    boolean isExpired(long nowNanos) {
        return nowNanos - deadlineNanos >= 0 || owner.today() != day || isLost();
    }

    /** Whether the store has lost the record of its opening. It then covers no more uses, and no record closes it. */
    boolean isLost() {
        return owner.longestHead().hasLost(openedSeq, rewinds);
    }

    boolean isFrozen() {
        return uses.get() < 0;
    }

    /** Ends the lease; true for the one caller that has to see to its closing record. */
    boolean freeze() {
        long before = uses.getAndSet(FROZEN);
        if (before < 0) {
            return false;
        }
        finalUses = Math.min(before, terms.maxUses());
        return true;
    }

    AuditEvent closing() {
        return key.event(AuditAction.KEY_USE_CLOSE)
                .key(details)
                .detail("operation", key.operation().name())
                .detail("lease", openedSeq)
                .detail("uses", finalUses)
                .detail("failures", failures.get())
                .build();
    }

    static AuditEvent opening(LeaseKey key, KeyDetails details, LeaseTerms terms) {
        return key.event(AuditAction.KEY_USE_OPEN)
                .key(details)
                .detail("operation", key.operation().name())
                .detail("uses", terms.maxUses())
                .detail("seconds", terms.maxSeconds())
                .build();
    }

    /** A use can go on for days, and no day may then look as if the key had been idle. */
    @Override
    public void goOn() {
        if (owner.today() != day) {
            owner.carryOver(key, details);
        }
    }

    /** It was counted when it began. */
    @Override
    public void used() {
        goOn();
    }

    @Override
    public void failed(Fault fault) {
        failures.incrementAndGet();
    }
}
