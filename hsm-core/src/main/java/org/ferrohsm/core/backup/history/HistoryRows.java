// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.RestoredFrom;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;
import org.ferrohsm.core.backup.continuous.StateEntries;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.core.token.UncheckedStore;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Reads and writes the store entries that describe the store's other histories. Only the methods that take a
 * transaction may be called inside one.
 */
final class HistoryRows {
    /**
     * How many audit records are read at a time to find the origin of a restored store. A restore writes a few records
     * for each token before the one that names the old log.
     */
    private static final int PAGE = 64;

    private static final Set<String> OF_RESTORE = Stream.of(
                    AuditAction.LOG_CREATE, AuditAction.RESTORE, AuditAction.APPROVAL_REQUEST, AuditAction.ENTRY_STATE)
            .map(AuditAction::name)
            .collect(Collectors.toUnmodifiableSet());

    private final UncheckedStore store;
    private final AuditLog audit;
    private final LogHistory history;
    private final ContinuousBackups backups;
    private final StateEntries entries;

    /**
     * The result of loading the entry of settled histories.
     *
     * @param stored the log head in the stored entry, by which a concurrent change is detected
     * @param settled the entry's content if it is valid for this audit log, and otherwise no settled histories
     */
    record Loaded(LogPoint stored, Settled settled) {}

    HistoryRows(UncheckedStore store, AuditLog audit, LogHistory history, ContinuousBackups backups) {
        this.store = store;
        this.audit = audit;
        this.history = history;
        this.backups = backups;
        this.entries = backups.entries();
    }

    Loaded load() {
        Settled stored = store.read(this::stored);
        Settled valid = isProved(stored.head()) ? stored : Settled.NOTHING;
        return new Loaded(
                stored.head(),
                valid.origin().isPresent()
                        ? valid
                        : valid.with(valid.head(), origin(), List.of(), any -> true, List.of()));
    }

    Settled stored(StoreReader tx) {
        return unlessDamaged(() -> entries.load(tx, Settled.ENTRY).orElse(Settled.NOTHING), Settled.NOTHING);
    }

    /**
     * Runs a read, and returns {@code otherwise} if the entry is damaged. After a rotation of the root key, reading a
     * damaged entry throws, and that must not prevent comparing the store with its backup places.
     */
    private static <T> T unlessDamaged(Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (StoreException | HsmException e) {
            if ((e instanceof HsmException known && Transactions.isDamagedRow(known))
                    || Stream.of(e, e.getCause())
                            .anyMatch(cause -> cause instanceof StoreException store
                                    && store.kind() == StoreException.Kind.DAMAGED)) {
                return otherwise;
            }
            throw e;
        }
    }

    boolean isCurrent(StoreReader tx, Loaded loaded) {
        return stored(tx).head().equals(loaded.stored);
    }

    /**
     * Saves the settled histories, and removes the shared traces that they excuse. Fails if another process has changed
     * the entry since it was loaded.
     */
    void save(StoreWriter tx, Loaded before, Settled after) {
        if (!isCurrent(tx, before)) {
            throw Fault.FUNCTION_FAILED.because("another node has just dealt with the store's history: try again");
        }
        entries.save(tx, Settled.ENTRY, after);
        if (!after.forks().equals(before.settled.forks()) || !after.excused().equals(before.settled.excused())) {
            traces(tx).without(after.excused(), after.head().count()).save(entries, tx);
        }
    }

    SharedTraces traces(StoreReader tx) {
        return unlessDamaged(() -> SharedTraces.load(entries, tx), SharedTraces.NONE);
    }

    /** Saves traces in the store for its other processes. */
    void share(Collection<Trace> traces) {
        store.write(tx -> traces(tx).with(traces).save(entries, tx));
    }

    /**
     * Runs a transaction that settles traces, and clears the mark for lost commits that a store of format 1 can have. If these are the last
     * shared traces, the mark is cleared before the transaction, because a mark without traces stops all keys.
     *
     * @param settled the log states of the traces; {@link LogPoint#START} stands for a mark without traces
     */
    void settling(Collection<LogPoint> settled, Runnable transaction) {
        List<LogPoint> shared =
                store.read(this::traces).traces().stream().map(Trace::point).toList();
        boolean unmarks = settled.containsAll(shared.isEmpty() ? List.of(LogPoint.START) : shared)
                && store.raw().isMarkedLost();
        if (unmarks && !shared.isEmpty()) {
            store.raw().clearLostMark();
        }
        transaction.run();
        if (unmarks && shared.isEmpty()) {
            store.raw().clearLostMark();
        }
    }

    private Optional<RestoredFrom> origin() {
        for (long from = 0; backups.isOn(); from += PAGE) {
            long first = from;
            List<AuditRow> page = store.read(tx -> tx.audit(first, PAGE));
            for (AuditRow row : page) {
                Optional<AuditRecord> record = AuditRecord.of(row)
                        .filter(each -> OF_RESTORE.contains(each.event().operation()));
                Optional<RestoredFrom> origin = record.flatMap(RestoredFrom::of);
                if (record.isEmpty() || origin.isPresent()) {
                    return origin.filter(any -> history.has(LogPoint.of(row.seq() + 1, TreeHash.leaf(row.record())))
                            == LogHistory.Presence.YES);
                }
            }
            if (page.size() < PAGE) {
                break;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns this store's history, with which the chains in a backup place are compared. A sender's list of backup
     * chains counts only if the audit log has passed through the end of its furthest chain, because that entry may have
     * been kept while the rest of the store was rolled back.
     */
    Baseline baseline() {
        Settled settled = load().settled;
        Stream<ChainEnd> sent = unlessDamaged(backups::chainsByEntry, List.<List<ChainEnd>>of()).stream()
                .filter(ends -> ends.stream()
                        .map(ChainEnd::point)
                        .max(Comparator.comparingLong(LogPoint::count))
                        .filter(this::isProved)
                        .isPresent())
                .flatMap(List::stream);
        return new Baseline(
                audit.id(),
                history::has,
                settled.origin(),
                ChainEnd.byChain(Stream.concat(settled.chains().stream(), sent)),
                settled.ends(),
                Set.copyOf(settled.copies()));
    }

    /**
     * Whether the audit log has passed through this state, or has archived the records around it. Damaged records do
     * not count as proof, because whoever rolled the store back could also remove the record that would show it.
     */
    private boolean isProved(LogPoint point) {
        return !history.has(point).mayDiffer();
    }
}
