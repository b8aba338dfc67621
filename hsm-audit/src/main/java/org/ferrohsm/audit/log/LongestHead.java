// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * The longest head of the log that this process has seen committed. Every later head must extend it, or somebody has put back an older
 * copy of the store (ADR 80). The store runs its transactions through {@link #reading} and {@link #writing}, since only it knows when a
 * snapshot began and whether a write was committed. Outside those, nothing is compared.
 */
public final class LongestHead {
    private static final int PAGE = 512;

    private static final class Transaction {
        final boolean writes;

        /** What was committed before it began. */
        final @Nullable AuditHead before;

        @Nullable
        AuditHead accepted;

        Transaction(boolean writes, @Nullable AuditHead before) {
            this.writes = writes;
            this.before = before;
        }
    }

    final RecentRecords recent = new RecentRecords();

    private final AtomicReference<@Nullable AuditHead> longest = new AtomicReference<>();

    /** For each time that this process has accepted an earlier state, how many records were left. */
    private final List<Long> rewinds = new CopyOnWriteArrayList<>();

    // Not static: a thread may be in a transaction of one store and read another.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Transaction> current = new ThreadLocal<>();

    /** Where this process's last writer left the log. The next one may share its commit, and need not read its records again. */
    private volatile @Nullable AuditHead written;

    /** Runs a transaction that only reads. */
    public <T> T reading(Supplier<T> transaction) {
        return run(new Transaction(false, longest.get()), transaction);
    }

    /** Runs a transaction that has been committed if it returns. */
    public <T> T writing(Supplier<T> transaction) {
        Transaction write = new Transaction(true, null);
        T result = run(write, transaction);
        AuditHead committed = write.accepted;
        if (committed != null) {
            longest.updateAndGet(known -> known == null || known.count() < committed.count() ? committed : known);
        }
        return result;
    }

    /** How often this process has accepted an earlier state of the store. */
    public int rewinds() {
        return rewinds.size();
    }

    /** Whether a record has been lost that was written after so many {@link #rewinds}. */
    boolean hasLost(long seq, int after) {
        for (int i = after; i < rewinds.size(); i++) {
            if (rewinds.get(i) <= seq) {
                return true;
            }
        }
        return false;
    }

    /** Goes on from an earlier head, of which {@code shared} records were known. The caller holds the store's lock. */
    void goBack(AuditHead head, long shared) {
        rewinds.add(shared);
        written = null;
        longest.set(head);
    }

    /** Whether two stored records agree that the log had another state at this point. One alone could be damaged. */
    static boolean hasAnother(StoreReader tx, LogPoint point) {
        List<AuditRow> rows = tx.audit(Math.max(0, point.count() - 1), 2);
        return rows.size() == 2
                && rows.get(1).seq() == point.count()
                && AuditRecord.of(rows.get(1))
                        .map(AuditRecord::previous)
                        .filter(leaf -> !Arrays.equals(leaf, point.bytes())
                                && Arrays.equals(leaf, TreeHash.leaf(rows.get(0).record())))
                        .isPresent();
    }

    /** How many records it has; 0 before the first. */
    long size() {
        AuditHead known = longest.get();
        return known == null ? 0 : known.count();
    }

    private <T> T run(Transaction transaction, Supplier<T> work) {
        Transaction outer = current.get();
        current.set(transaction);
        try {
            return work.get();
        } finally {
            current.set(outer);
        }
    }

    /** Takes an authentic head that {@code tx} has read. Returns the head that it fails to extend, or null if all is well. */
    @Nullable
    AuditHead accept(StoreReader tx, AuditHead head) {
        Transaction transaction = current.get();
        if (transaction == null || isSame(head, transaction.accepted)) {
            return null;
        }
        AuditHead lost = transaction.writes ? acceptLocked(tx, head) : acceptCommitted(tx, head, transaction.before);
        if (lost == null) {
            accepted(head);
        }
        return lost;
    }

    /** Takes a head that extends the one that this transaction has accepted. */
    void accepted(AuditHead head) {
        Transaction transaction = current.get();
        if (transaction != null) {
            transaction.accepted = head;
            if (transaction.writes) {
                written = head;
            }
        }
    }

    /** A writer holds the store's lock, so it must see everything that was ever committed. */
    private @Nullable AuditHead acceptLocked(StoreReader tx, AuditHead head) {
        AuditHead known = longest.get();
        boolean isOwn = known != null && isSame(head, written) && head.count() > known.count();
        return known == null || isOwn || continues(tx, known, head) ? null : known;
    }

    private @Nullable AuditHead acceptCommitted(StoreReader tx, AuditHead head, @Nullable AuditHead before) {
        while (true) {
            AuditHead known = longest.get();
            if (known != null && head.count() <= known.count()) {
                // The snapshot may have begun before another thread's commit.
                AuditHead required = head.count() == known.count() ? known : before;
                return required == null || continues(tx, required, head) ? null : required;
            }
            if (known != null && !continues(tx, known, head)) {
                return known;
            }
            if (longest.compareAndSet(known, head)) {
                written = null;
                return null;
            }
        }
    }

    private boolean continues(StoreReader tx, AuditHead old, AuditHead head) {
        return old.log().equals(head.log())
                && (isSame(old, head) || continues(tx, LogPoint.of(old), LogPoint.of(head), recent::add));
    }

    /**
     * Follows the chain from {@code old} to {@code head}. One record would prove nothing, because it could come from the other branch. If the
     * first ones are gone, the rest must record that they were archived.
     */
    static boolean continues(StoreReader tx, LogPoint old, LogPoint head, BiConsumer<AuditRecord, byte[]> reader) {
        long next = old.count();
        byte[] last = old.bytes();
        long archivedBefore = 0;
        while (next < head.count()) {
            List<AuditRow> page = tx.audit(next, (int) Math.min(PAGE, head.count() - next));
            if (page.isEmpty()) {
                return false;
            }
            for (AuditRow row : page) {
                AuditRecord record = AuditRecord.of(row).orElse(null);
                if (record == null) {
                    return false;
                }
                if (next == old.count() && record.seq() > next) {
                    archivedBefore = record.seq();
                } else if (!Arrays.equals(record.previous(), last)) {
                    return false;
                }
                if (record.event().is(AuditAction.LOG_PRUNE)
                        && record.event().number(Segments.BEFORE).orElse(0) >= archivedBefore) {
                    archivedBefore = 0;
                }
                next = record.seq() + 1;
                last = TreeHash.leaf(row.record());
                reader.accept(record, last);
            }
        }
        return archivedBefore == 0 && Arrays.equals(last, head.bytes());
    }

    private static boolean isSame(AuditHead head, @Nullable AuditHead other) {
        return other != null && Arrays.equals(head.last(), other.last());
    }
}
