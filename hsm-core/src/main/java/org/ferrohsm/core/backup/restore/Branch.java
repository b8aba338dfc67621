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
 * Another history of a store, from where it leaves a {@link Baseline}.
 *
 * @param chains the chain that has its end, and then those that have a part of it; empty if only a process has seen it
 * @param from the last state that both histories are known to have had
 * @param since the end of the part that has been settled before, or else {@code from}
 * @param parts its records. More than one, or a first one that does not begin at {@code from}, means that some are missing
 * @param isUnderOwnRoot false if its files have another root key than the baseline's, which a thief of an old key can arrange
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
    /** Records of use that a process has seen. */
    public static Branch ofUses(UUID log, Stretch uses, Collection<LogPoint> settled) {
        return new Branch(log, Baseline.Relation.SAME, "", List.of(), uses.start(), uses.start(), List.of(uses), true)
                .knowing(settled);
    }

    /** The same branch for a history that has settled these ends. */
    public Branch knowing(Collection<LogPoint> settled) {
        LogPoint last = settled.stream()
                .filter(this::contains)
                .max(Comparator.comparingLong(LogPoint::count))
                .orElse(from);
        return new Branch(log, relation, place, chains, from, last, parts, isUnderOwnRoot);
    }

    /** Leaves out each branch that is the beginning of another, and gives that one its chains. */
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

    /** This branch as the continuation of an earlier one, whose records it may lack. */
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

    /** Whether all records that are not settled are known. */
    public boolean isComplete() {
        return last().contains(since);
    }

    /** Whether no person has decided on a part of it, because all that is settled has only records of use. */
    public boolean isUndecided() {
        Stretch first = parts.get(0);
        return since.equals(from)
                || (first.contains(from)
                        && first.contains(since)
                        && first.changes().stream().allMatch(record -> record.seq() >= since.count()));
    }

    /** The known changes that are not settled. */
    public List<AuditRecord> changes() {
        return parts.stream()
                .flatMap(part -> part.changes().stream())
                .filter(record -> record.seq() >= since.count())
                .toList();
    }

    /** Whether a person has to decide on it. */
    public boolean isOpen() {
        return !isSettled() && (!isComplete() || !changes().isEmpty());
    }

    /** The state after its last change, which stays the same while a copy goes on using keys. */
    public LogPoint lastChange() {
        return changes().stream()
                .reduce((earlier, later) -> later)
                .filter(any -> isComplete())
                .map(record -> last().at(record.seq() + 1))
                .orElseGet(this::end);
    }

    /** Who wrote its end, and when. */
    public String writer() {
        return "the node " + last().node() + " until "
                + Instant.ofEpochMilli(last().millis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
