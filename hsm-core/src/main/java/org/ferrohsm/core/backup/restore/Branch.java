// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.backup.ChainEnd;

/**
 * Another history of a store, from the point where its audit log forks from a {@link Baseline}.
 *
 * @param chains the backup chain that has the branch's end, followed by those that have earlier parts; empty if the
 *     branch is known only from a process's memory
 * @param from the last log state that both histories are known to share
 * @param since the end of the part that has already been settled, or {@code from} if there is none
 * @param parts its audit records. Some are missing if there are several parts, or if the first does not begin at
 *     {@code from}
 * @param isUnderOwnRoot false if its files use another root key than the baseline's. Someone who has stolen an old root
 *     key could have written such files
 */
public record Branch(
        UUID log,
        Baseline.Relation relation,
        String place,
        List<ChainEnd> chains,
        LogPoint from,
        LogPoint since,
        List<Stretch> parts,
        boolean isUnderOwnRoot) {
    /** Returns a branch for lost audit records that this process has seen, and that only used keys. */
    public static Branch ofUses(UUID log, Stretch uses, Collection<LogPoint> settled) {
        return new Branch(log, Baseline.Relation.SAME, "", List.of(), uses.start(), uses.start(), List.of(uses), true)
                .knowing(settled);
    }

    /** Returns a copy whose settled part ends at the last of these log states that lies on the branch, if any does. */
    public Branch knowing(Collection<LogPoint> settled) {
        LogPoint last = settled.stream()
                .filter(this::contains)
                .max(Comparator.comparingLong(LogPoint::count))
                .orElse(from);
        return new Branch(log, relation, place, chains, from, last, parts, isUnderOwnRoot);
    }

    /** Merges each branch that is a prefix of another into the longer one, and returns the branches that remain. */
    public static List<Branch> tips(Stream<Branch> branches) {
        List<Branch> tips = new ArrayList<>();
        branches.sorted(Comparator.<Branch>comparingLong(each -> -each.end().count())
                        .thenComparing(each -> each.chains.isEmpty()))
                .forEach(next -> IntStream.range(0, tips.size())
                        .filter(i -> tips.get(i).contains(next.end()))
                        .findFirst()
                        .ifPresentOrElse(i -> tips.set(i, tips.get(i).after(next)), () -> tips.add(next)));
        return tips;
    }

    /** Returns this branch joined to an earlier one that it continues, with the backup chains and records of both. */
    Branch after(Branch earlier) {
        List<ChainEnd> both = Stream.concat(chains.stream(), earlier.chains.stream())
                .distinct()
                .toList();
        if (earlier.parts.get(0).start().count() >= parts.get(0).start().count()) {
            return new Branch(
                    log, relation, place.isEmpty() ? earlier.place : place, both, from, since, parts, isUnderOwnRoot);
        }
        Deque<Stretch> all = new ArrayDeque<>(earlier.parts);
        Stretch first = parts.get(0);
        all.add(
                first.contains(earlier.end())
                        ? Stretch.join(new ArrayDeque<>(List.of(
                                all.removeLast(), first.after(earlier.end().count()))))
                        : first);
        all.addAll(parts.subList(1, parts.size()));
        return new Branch(log, relation, place, both, earlier.from, earlier.from, List.copyOf(all), isUnderOwnRoot)
                .knowing(List.of(since, earlier.since));
    }

    public boolean contains(LogPoint point) {
        return parts.stream().anyMatch(part -> part.contains(point));
    }

    private Stretch last() {
        return parts.get(parts.size() - 1);
    }

    public LogPoint end() {
        return last().end();
    }

    public boolean isSettled() {
        return since.equals(end());
    }

    /** Whether all audit records after the settled part are known. */
    public boolean isComplete() {
        return last().contains(since);
    }

    /**
     * Whether no operator has decided on any part of the branch: nothing is settled, or the settled part only used
     * keys.
     */
    public boolean isUndecided() {
        Stretch first = parts.get(0);
        return since.equals(from)
                || (first.contains(from)
                        && first.contains(since)
                        && first.changes().stream().allMatch(record -> record.seq() >= since.count()));
    }

    /** Returns the known audit records of changes after the settled part. */
    public List<AuditRecord> changes() {
        return parts.stream()
                .flatMap(part -> part.changes().stream())
                .filter(record -> record.seq() >= since.count())
                .toList();
    }

    /** Whether an operator has to decide on the branch, because its unsettled part has changes or unknown records. */
    public boolean isOpen() {
        return !isSettled() && (!isComplete() || !changes().isEmpty());
    }

    /**
     * Returns the log state after the branch's last change, or its end if that is unknown. Unlike the end, this state
     * stays the same while a running copy of the store only uses keys.
     */
    public LogPoint lastChange() {
        return changes().stream()
                .reduce((earlier, later) -> later)
                .filter(any -> isComplete())
                .map(record -> last().at(record.seq() + 1))
                .orElseGet(this::end);
    }

    /** Returns a phrase for messages that says which node wrote the branch's last record, and when. */
    public String writer() {
        return "the node " + last().node() + " until "
                + Instant.ofEpochMilli(last().millis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
