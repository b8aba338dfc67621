// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.LogHistory;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.LogFork;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;

/**
 * What another history has itself taken with {@code store resume}, from this store's history or from a third one.
 *
 * @param forks the records LOG_FORK in the log of {@code branch}
 * @param thirds the further histories on which this store has to decide
 */
record EarlierMerges(Branch branch, List<RecordedFork> forks, List<Branch> thirds) {
    /**
     * Puts a history after those that it has taken: it has repeated all their records RESUME, and added its own. No clock counts, and
     * the order stays the same while a copy goes on using keys.
     */
    static final Comparator<Branch> ORDER = Comparator.<Branch>comparingLong(each -> each.changes().stream()
                    .filter(record -> record.event().is(AuditAction.RESUME))
                    .count())
            .thenComparing(each -> each.lastChange().hash());

    /** The last state of this store that the other history has taken with this outcome, if that is later than their fork. */
    Optional<LogPoint> lastOwnState(LogHistory own, LogFork.Outcome outcome) {
        return ends(branch.log(), outcome)
                .filter(any -> branch.relation() == Baseline.Relation.SAME)
                .flatMap(end -> own.has(end) == LogHistory.Presence.YES
                        ? Stream.of(end)
                        : thirds.stream().filter(third -> third.contains(end)).map(Branch::from))
                .filter(point -> point.count() > branch.from().count())
                .max(Comparator.comparingLong(LogPoint::count));
    }

    /**
     * The third histories of which the other has taken every change. One that it has dropped anything of is not among them, because
     * its decision may have lacked the votes that this store needs.
     */
    List<Branch> takenWhole() {
        return thirds.stream()
                .filter(this::hasNothingBeyondBase)
                .filter(third -> ends(third.log(), LogFork.Outcome.TAKEN)
                        .anyMatch(end -> third.contains(end)
                                && end.count() >= third.lastChange().count()))
                .toList();
    }

    /** Whether all that this store has of a third history is in the base of the merge. Otherwise the merge can miss a removal. */
    private boolean hasNothingBeyondBase(Branch third) {
        return third.since().equals(third.from())
                && (branch.relation() == Baseline.Relation.SAME
                        || third.from().count() <= branch.from().count());
    }

    private Stream<LogPoint> ends(UUID log, LogFork.Outcome outcome) {
        return forks.stream()
                .filter(recorded -> recorded.seq() >= branch.since().count())
                .map(RecordedFork::fork)
                .filter(fork -> fork.log().equals(log) && fork.outcome() == outcome)
                .map(fork -> new LogPoint(fork.end(), fork.head()));
    }
}
