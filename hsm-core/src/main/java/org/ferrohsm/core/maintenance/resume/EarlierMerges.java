// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;
import org.ferrohsm.core.backup.restore.ChainStates;

/**
 * What another history has itself taken with {@code store resume}, from this store's history or from a third one.
 *
 * @param state the end of {@code branch}
 * @param thirds the further histories on which this store has to decide
 */
record EarlierMerges(Branch branch, ChainStates.State state, List<Branch> thirds) {
    /**
     * Puts a history after those that it has taken: it has repeated all their records RESUME, and added its own. No clock counts, and
     * the order stays the same while a copy goes on using keys.
     */
    static final Comparator<Branch> ORDER = Comparator.<Branch>comparingLong(each -> each.changes().stream()
                    .filter(record -> record.event().is(AuditAction.RESUME))
                    .count())
            .thenComparing(each -> each.lastChange().hash());

    /**
     * Whether the other history's log shows that it has set nothing aside since the fork, and this store has decided on no part of it.
     * Otherwise a key that it has dropped would look like one that it has destroyed, and nobody here has voted for that.
     */
    boolean hasDroppedNothing() {
        return branch.isUndecided()
                && state.first() <= branch.from().count()
                && decisionsAfter(branch.from()).allMatch(fork -> fork.outcome() == LogFork.Outcome.TAKEN);
    }

    /** The last state of this store that the other history has taken changes from, if that is later than their fork. */
    Optional<LogPoint> lastOwnState(LogHistory own) {
        return takenEnds(branch.log())
                .filter(any -> branch.relation() == Baseline.Relation.SAME)
                .flatMap(end -> own.has(end) == LogHistory.Presence.YES
                        ? Stream.of(end)
                        : thirds.stream().filter(third -> third.contains(end)).map(Branch::from))
                .filter(point -> point.count() > branch.from().count())
                .max(Comparator.comparingLong(LogPoint::count));
    }

    /**
     * Whether the other history may have taken rows that the base of the merge lacks. A pruned log does not show what it has taken.
     *
     * @param isInBase whether the base has all of the history that ends there
     */
    boolean mayHaveTakenMore(Predicate<LogPoint> isInBase) {
        boolean isPruned = state.first() > branch.since().count();
        return (isPruned && branch.relation() == Baseline.Relation.SAME)
                || taken().anyMatch(fork -> !isInBase.test(endOf(fork)));
    }

    /** The third histories of which the other has taken every change. */
    List<Branch> takenWhole() {
        if (!hasDroppedNothing()) {
            return List.of();
        }
        return thirds.stream()
                .filter(this::hasNothingBeyondBase)
                .filter(third -> takenEnds(third.log())
                        .anyMatch(end -> third.contains(end)
                                && end.count() >= third.lastChange().count()))
                .toList();
    }

    /** Whether all that this store has of a third history is in the base of the merge. Otherwise the merge can miss a removal. */
    private boolean hasNothingBeyondBase(Branch third) {
        return third.isUndecided()
                && (branch.relation() == Baseline.Relation.SAME
                        || third.from().count() <= branch.from().count());
    }

    private Stream<LogPoint> takenEnds(UUID log) {
        return taken().filter(fork -> fork.log().equals(log)).map(EarlierMerges::endOf);
    }

    private static LogPoint endOf(LogFork fork) {
        return new LogPoint(fork.end(), fork.head());
    }

    /** The histories that it has taken changes from, in the part of it that is not settled here. */
    private Stream<LogFork> taken() {
        return decisionsAfter(branch.since()).filter(fork -> fork.outcome() != LogFork.Outcome.ASIDE);
    }

    /** What people have decided in the other history after that point. */
    private Stream<LogFork> decisionsAfter(LogPoint point) {
        return state.forks().stream()
                .filter(recorded -> recorded.seq() >= point.count())
                .map(RecordedFork::fork)
                .filter(fork -> fork.outcome() != LogFork.Outcome.USES);
    }
}
