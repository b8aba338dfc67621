// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.core.backup.continuous.SenderParts;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Records decisions on other histories of the store, as LOG_FORK records in the audit log and in the entry
 * {@link Settled}.
 *
 * @param signedAt the time of signing of each trace that is a checkpoint
 */
record Settlements(
        SenderParts parts,
        LogHistory history,
        HistoryRows rows,
        List<PlaceLook> looks,
        Map<LogPoint, Instant> signedAt) {
    private static final int MOST_POSTDATED = 32;

    /** Records an operator's decision on a branch and on unexplained traces, for {@link HistoryWatch#settle}. */
    void byPerson(
            Optional<Divergence.Explained> other,
            List<Trace> unknown,
            LogFork.Outcome outcome,
            Actor actor,
            Consumer<Consumer<StoreWriter>> transaction) {
        Optional<Branch> branch = other.map(Divergence.Explained::branch);
        HistoryRows.Loaded loaded = rows.load();
        if (branch.filter(open -> !open.knowing(loaded.settled().ends()).since().equals(open.since()))
                .isPresent()) {
            throw Fault.FUNCTION_FAILED.because("another command has just dealt with this history: look again");
        }
        List<Divergence.Explained> settled = other.stream().toList();
        List<Fork> forks = Stream.concat(
                        other.stream().flatMap(open -> withPostdated(fork(open.branch(), outcome), open.traces())),
                        unknown.stream()
                                .limit(1)
                                .filter(last -> branch.isEmpty() || last.point().count() > 0)
                                .map(last -> new Fork(
                                        parts.audit().id(),
                                        0,
                                        last.point(),
                                        LogFork.Outcome.ASIDE,
                                        "",
                                        parts.clock().millis()))
                                .flatMap(fork -> withPostdated(fork, points(List.of(), unknown))))
                .toList();
        rows.settling(
                points(settled, unknown),
                () -> transaction.accept(tx -> {
                    Settled after = loaded.settled();
                    for (Fork fork : forks) {
                        parts.audit().append(tx, fork.event().actor(actor).build());
                        after = after.with(
                                fork,
                                branch.filter(open -> open.relation() == Baseline.Relation.REPLACEMENT)
                                        .map(Branch::log));
                    }
                    if (outcome.setsAside()) {
                        after = after.withSetAside(branch.map(Branch::chains).orElse(List.of()));
                    }
                    rows.save(tx, loaded, accounting(after, history.head(tx), settled, unknown));
                }));
    }

    /**
     * Settles the branches that need no operator, because they only used keys or have been decided before. It also
     * records which backup chains need not be read again.
     */
    void ofUses(HistoryRows.Loaded loaded, Divergence found) {
        List<Divergence.Explained> harmless = found.explained().stream()
                .filter(each -> !each.branch().isOpen())
                .toList();
        Settled before = loaded.settled();
        List<Fork> forks = harmless.stream()
                .flatMap(each -> recordOf(each, before).stream().flatMap(fork -> withPostdated(fork, each.traces())))
                .toList();
        if (!forks.isEmpty()
                || !accounting(before, before.head(), harmless, List.of()).equals(before)
                || (before.origin().isPresent() && before.head().equals(LogPoint.START))) {
            rows.settling(
                    points(harmless, List.of()),
                    () -> parts.store().write(tx -> {
                        if (!rows.isCurrent(tx, loaded)) {
                            // Another node has changed the entry first. The next comparison finds whatever is still
                            // unsettled.
                            return false;
                        }
                        Settled after = before;
                        for (Fork fork : forks) {
                            parts.audit().append(tx, fork.event().build());
                            after = after.with(fork, Optional.empty());
                        }
                        rows.save(tx, loaded, accounting(after, history.head(tx), harmless, List.of()));
                        return true;
                    }));
        }
    }

    /**
     * Returns the LOG_FORK record to write for a branch that needs no operator, if any. A branch that is already
     * settled gets its record again if one of its checkpoints was signed after the last such record, because an audit
     * does not excuse a checkpoint that was signed long after the record.
     */
    private Optional<Fork> recordOf(Divergence.Explained harmless, Settled before) {
        Branch branch = harmless.branch();
        if (!branch.isSettled()) {
            return Optional.of(fork(branch, LogFork.Outcome.USES));
        }
        return before.forks().stream()
                .filter(fork -> fork.end().equals(branch.end()))
                .reduce((earlier, later) -> later)
                .filter(fork -> harmless.traces().stream()
                        .map(point -> signedAt.getOrDefault(point, Instant.MIN))
                        .anyMatch(Instant.ofEpochMilli(fork.millis())::isBefore))
                .map(fork -> fork(branch, fork.outcome()));
    }

    /**
     * Returns {@code fork}, preceded by one more record for each checkpoint that a wrong clock has dated in the future.
     * An audit excuses such a checkpoint only if a LOG_FORK record names its root hash.
     */
    private Stream<Fork> withPostdated(Fork fork, List<LogPoint> traces) {
        Instant latest = Instant.ofEpochMilli(fork.millis()).plus(RecordedFork.SKEW);
        Stream<Fork> named = traces.stream()
                .filter(point -> {
                    Instant signed = signedAt.getOrDefault(point, Instant.MAX);
                    return signed.isAfter(latest) && !signed.equals(Instant.MAX) && !point.equals(fork.end());
                })
                .limit(MOST_POSTDATED)
                .map(point -> new Fork(
                        fork.log(),
                        Math.min(fork.from(), point.count() - 1),
                        point,
                        fork.outcome(),
                        "",
                        fork.millis()));
        return Stream.concat(named, Stream.of(fork));
    }

    private Fork fork(Branch branch, LogFork.Outcome outcome) {
        return new Fork(
                branch.log(),
                (branch.isSettled() ? branch.from() : branch.since()).count(),
                branch.end(),
                outcome,
                branch.writer(),
                parts.clock().millis());
    }

    private Settled accounting(Settled before, LogPoint head, List<Divergence.Explained> settled, List<Trace> unknown) {
        boolean hasAll = !looks.isEmpty()
                && looks.stream().allMatch(look -> look.problem().isEmpty());
        return before.with(
                head,
                before.origin(),
                Stream.concat(
                                settled.stream().flatMap(each -> each.branch().chains().stream()),
                                looks.stream().flatMap(look -> look.found().own().stream()))
                        .toList(),
                chain -> !hasAll
                        || looks.stream().anyMatch(look -> look.found().listed().contains(chain)),
                points(settled, unknown));
    }

    private static List<LogPoint> points(List<Divergence.Explained> settled, List<Trace> unknown) {
        return Stream.concat(
                        settled.stream().flatMap(each -> each.traces().stream()),
                        unknown.stream().map(Trace::point))
                .toList();
    }
}
