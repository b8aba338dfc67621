// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Hold;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.backup.restore.Baseline;
import org.ferrohsm.core.backup.restore.Branch;

/**
 * All that a process knows of its store's other histories.
 *
 * @param explained for each branch, the traces that belong to it
 * @param unknown the traces that belong to none
 * @param olderNodes the nodes of release 1.1.0 or earlier, if there is another history
 */
public record Divergence(List<Explained> explained, List<Trace> unknown, List<String> olderNodes) {
    /** A branch, and the points of the traces that it has. */
    public record Explained(Branch branch, List<LogPoint> traces) {}

    /** The branches on which a person has to decide. */
    public List<Explained> open() {
        return explained.stream().filter(each -> each.branch.isOpen()).toList();
    }

    /** The points of the traces that only a person can settle. */
    Stream<LogPoint> waiting() {
        return Stream.concat(unknown.stream().map(Trace::point), open().stream().flatMap(each -> each.traces.stream()));
    }

    /** What has to wait. */
    Hold hold() {
        List<Branch> open = open().stream().map(Explained::branch).toList();
        Optional<String> unread = unknown.stream()
                .map(Trace::sentence)
                .findFirst()
                .or(() -> open.stream()
                        .filter(branch -> !branch.isComplete() && branch.relation() == Baseline.Relation.SAME)
                        .map(Divergence::sentence)
                        .findFirst());
        if (!olderNodes.isEmpty()) {
            return Hold.ofAll(unread.orElse("the store has another history") + ", and the node " + olderNodes.get(0)
                    + " is too old to go on after that: stop it, and upgrade it");
        }
        if (unread.isPresent()) {
            return Hold.ofAll(unread.get());
        }
        return open.isEmpty()
                ? Hold.NONE
                : Hold.of(
                        sentence(open.get(0)),
                        open.stream()
                                .flatMap(branch -> branch.changes().stream())
                                .map(AuditRecord::event)
                                .toList());
    }

    /** What has happened, for anybody. It names no key and no path. */
    public static String sentence(Branch branch) {
        return switch (branch.relation()) {
            case SAME ->
                "a place of backup.to has " + (branch.isComplete() ? "changes" : "only some of the records")
                        + " that this store lacks, written by " + branch.writer()
                        + ": an older copy of the store has been put back, or two copies are in use";
            case REPLACED ->
                "the store that a restore has replaced by this one has made changes since, on " + branch.writer()
                        + ": switch that machine off if it still runs";
            case REPLACEMENT ->
                "a restore has replaced this store by another, which has run on " + branch.writer()
                        + ": switch this machine off, unless that was only a test";
        };
    }
}
