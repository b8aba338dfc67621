// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.RestoredFrom;
import org.ferrohsm.core.backup.continuous.StateEntries;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The store entry that lists the other histories which have been settled, and the backup chains which have been
 * accounted for. It is valid only in an audit log that has passed through the state {@code head}, so whoever rolls the
 * store back cannot keep its decisions by copying the entry.
 *
 * @param chains the positions up to which backup chains need not be read again
 * @param forks the content of the most recent LOG_FORK records
 * @param excused the log states of the most recent traces that belong to the settled histories
 * @param copies the ids of the audit logs of restored stores that have been set aside
 */
record Settled(
        LogPoint head,
        Optional<RestoredFrom> origin,
        List<ChainEnd> chains,
        List<Fork> forks,
        List<LogPoint> excused,
        List<UUID> copies)
        implements StateEntries.Encodable {
    static final Settled NOTHING =
            new Settled(LogPoint.START, Optional.empty(), List.of(), List.of(), List.of(), List.of());

    static final StoreEntry<Settled> ENTRY =
            EntryKind.SETTLED_HISTORIES.inStore().as(StateEntries.codec(settled -> settled, Settled::read));

    private static final int MOST_FORKS = 128;
    private static final int MOST_CHAINS = 1024;
    private static final int MOST_EXCUSED = 2048;

    /**
     * Whether a trace belongs to a settled history. An anchor shows only some checkpoints at a time, so an operator's
     * decision also covers every checkpoint that lies in that history's range of records and was signed before the
     * decision.
     */
    boolean excuses(UUID log, LogPoint trace, Instant signed) {
        return excused.contains(trace)
                || forks.stream()
                        .anyMatch(fork -> fork.outcome() != LogFork.Outcome.USES
                                && fork.log().equals(log)
                                && fork.from() < trace.count()
                                && trace.count() <= fork.end().count()
                                && signed.getEpochSecond() < fork.millis() / 1000);
    }

    /** Returns the last log state of each settled history whose records were known. */
    List<LogPoint> ends() {
        return Stream.concat(
                        forks.stream().filter(Fork::isKnown).map(Fork::end),
                        chains.stream().filter(end -> !end.isOwn()).map(ChainEnd::point))
                .toList();
    }

    /**
     * Returns a copy with a new head and origin, and with more backup chains and excused traces.
     *
     * @param isListed says whether a chain may still be in a backup place; the other chains are dropped
     */
    Settled with(
            LogPoint now,
            Optional<RestoredFrom> restored,
            Collection<ChainEnd> more,
            Predicate<String> isListed,
            Collection<LogPoint> traces) {
        Stream<ChainEnd> all = ChainEnd.byChain(Stream.concat(more.stream(), chains.stream())).values().stream()
                .filter(end -> isListed.test(end.chain()));
        return new Settled(
                now,
                restored,
                last(all, MOST_CHAINS),
                forks,
                last(Stream.concat(excused.stream(), traces.stream()).distinct(), MOST_EXCUSED),
                copies);
    }

    /**
     * Returns a copy in which these backup chains are marked as set aside. The lineage files of later chains repeat the
     * marks, so a restore sees them even after the LOG_FORK records have been pruned.
     */
    Settled withSetAside(List<ChainEnd> ends) {
        return with(head, origin, ends.stream().map(ChainEnd::setAside).toList(), any -> true, List.of());
    }

    Settled with(Fork fork, Optional<UUID> copy) {
        return new Settled(
                head,
                origin,
                chains,
                last(Stream.concat(forks.stream(), Stream.of(fork)), MOST_FORKS),
                excused,
                Stream.concat(copies.stream(), copy.stream()).toList());
    }

    private static <T> List<T> last(Stream<T> items, int most) {
        List<T> all = items.toList();
        return all.subList(Math.max(0, all.size() - most), all.size());
    }

    @Override
    public void write(DataOutput out) throws IOException {
        head.write(out);
        RestoredFrom.write(out, origin);
        StateEntries.write(
                out,
                chains.stream().<StateEntries.Encodable>map(end -> end::write).toList());
        StateEntries.write(out, forks);
        StateEntries.write(
                out,
                excused.stream()
                        .<StateEntries.Encodable>map(point -> point::write)
                        .toList());
        StateEntries.write(
                out,
                copies.stream()
                        .<StateEntries.Encodable>map(log -> to -> to.write(RecordFields.bytes(log)))
                        .toList());
    }

    private static Settled read(DataInput in) throws IOException {
        return new Settled(
                LogPoint.read(in),
                RestoredFrom.read(in),
                StateEntries.list(in, ChainEnd::read),
                StateEntries.list(in, Fork::read),
                StateEntries.list(in, LogPoint::read),
                StateEntries.list(in, from -> new UUID(from.readLong(), from.readLong())));
    }
}
