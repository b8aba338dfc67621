// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreReader;

/** Compares a log with the states of other histories, and lets it go on after the store has gone back (ADR 109). */
public final class LogHistory {
    /** Whether a log has had a state. */
    public enum Presence {
        YES,
        NO,
        /** The records that would tell have been archived. */
        ARCHIVED,
        /** The records that would tell are not as they were written. */
        DAMAGED;

        public boolean mayDiffer() {
            return this == NO || this == DAMAGED;
        }
    }

    /**
     * Records that this process has seen, and that the store no longer has.
     *
     * @param shared how many records the store has kept; 0 if that is unknown
     * @param needed the state after the last record that is a change, or that this process has not read
     * @param uses the leaf hashes of the records after that
     */
    public record Loss(long shared, LogPoint needed, List<byte[]> uses) {}

    /** Knows the log's other histories. It is called outside transactions, and may wait for a bounded time. */
    public interface Observer {
        /**
         * Returns whether these checkpoints of an anchor belong to a history that has been settled. If not, it imposes a hold.
         *
         * @param checkpoints each with the time of its signature, or {@link Instant#MAX}
         * @param canBeVerified false if the store is older than the keys that have signed them
         */
        boolean explains(Map<LogPoint, Instant> checkpoints, String sentence, boolean canBeVerified);

        /** An anchor is about to get a checkpoint of so many records. */
        default void beforeAnchoring(long size) {}

        /** The records LOG_FORK that a segment after {@code size} records has to repeat, because they excuse later checkpoints. */
        default List<AuditEvent> forksBeyond(StoreReader tx, long size) {
            return List.of();
        }
    }

    private final AnchoredTree tree;
    private final AuditLog log;

    LogHistory(AnchoredTree tree) {
        this.tree = tree;
        this.log = tree.log();
    }

    /** Without an observer, a checkpoint that contradicts the log stops this process for good. */
    public void observe(Observer observer) {
        log.observer = observer;
    }

    /** From now on, only what {@code hold} admits is recorded. */
    public void impose(Hold hold) {
        log.guard.impose(hold);
    }

    public LogPoint head(StoreReader tx) {
        return LogPoint.of(log.head(tx));
    }

    /** Only {@link Presence#YES} and {@link Presence#ARCHIVED} are proved against the head. Not to be called in a transaction. */
    public Presence has(LogPoint point) {
        Optional<Presence> quick = tree.store().read(tx -> withoutTree(tx, point));
        if (quick.isPresent()) {
            return quick.get();
        }
        LogRoots roots = LogRoots.read(tree.store(), log, tree.settings());
        // The next record names this one, and is still there if a segment begins with it.
        return roots.record(Math.max(point.count(), roots.first()))
                .map(next -> next.seq() > point.count()
                        ? next.event().is(AuditAction.LOG_SEGMENT) ? Presence.ARCHIVED : Presence.DAMAGED
                        : Arrays.equals(next.previous(), point.bytes()) ? Presence.YES : Presence.NO)
                .orElse(Presence.DAMAGED);
    }

    private Optional<Presence> withoutTree(StoreReader tx, LogPoint point) {
        LogPoint head = head(tx);
        if (point.count() >= head.count() || point.equals(LogPoint.START)) {
            return Optional.of(point.equals(head) || point.equals(LogPoint.START) ? Presence.YES : Presence.NO);
        }
        if (LongestHead.hasAnother(tx, point)) {
            return Optional.of(Presence.NO);
        }
        return head.count() - point.count() <= Checkpoints.MAX_RECORDS && readAfter(tx, point, record -> {})
                ? Optional.of(Presence.YES)
                : Optional.empty();
    }

    /** Whether a checkpoint is of this log's records. */
    public boolean hasRoot(LogPoint checkpoint) {
        return LogRoots.read(tree.store(), log, tree.settings())
                .at(checkpoint.count())
                .filter(root -> Arrays.equals(root, checkpoint.bytes()))
                .isPresent();
    }

    /** Shows the records after {@code point}, and returns whether they were all, and authentic. */
    public boolean readAfter(StoreReader tx, LogPoint point, Consumer<AuditRecord> reader) {
        LogPoint head = head(tx);
        return (point.equals(head) || Segments.record(tx, point.count()).isPresent())
                && LongestHead.continues(tx, point, head, (record, leaf) -> reader.accept(record));
    }

    /** The tree of the first {@code size} records as they are stored; empty if they are archived. */
    public Optional<Frontier> treeAt(long size) {
        try {
            return Optional.of(StoredTree.frontier(tree.store(), size));
        } catch (HsmException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * If the store has gone back while this process was running, makes the log usable again from the store's head, and returns what
     * was lost. Keys stay stopped until the caller {@linkplain #impose imposes} another hold.
     */
    public Optional<Loss> goBack() {
        return tree.store().read(log::lostHead).flatMap(any -> tree.store().write(log::goBack));
    }

    /** The sentence for a {@link Loss}. */
    public static String wentBack(long seen) {
        return "the audit log no longer continues the " + seen
                + " records that a process has seen: an older copy of the store has been put back";
    }
}
