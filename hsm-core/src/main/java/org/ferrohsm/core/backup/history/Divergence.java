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
 * Everything that a process knows about other histories of its store, such as those of a copy or from before a
 * rollback.
 *
 * @param explained each known branch, with the traces that belong to it
 * @param unknown the traces that belong to no known branch
 */
public record Divergence(List<Explained> explained, List<Trace> unknown) {
    /** A branch, with the log states of the traces that its records explain. */
    public record Explained(Branch branch, List<LogPoint> traces) {}

    /** Returns the branches on which an operator has to decide. */
    public List<Explained> open() {
        return explained.stream().filter(each -> each.branch.isOpen()).toList();
    }

    /** Returns the log states of the traces that only an operator can settle: those in no branch or in an open one. */
    Stream<LogPoint> waiting() {
        return Stream.concat(unknown.stream().map(Trace::point), open().stream().flatMap(each -> each.traces.stream()));
    }

    /**
     * Returns the operations that the store must refuse. All keys stop if records of this audit log's other history are
     * unknown. Otherwise the changes in the open branches determine what is refused.
     */
    Hold hold() {
        List<Branch> open = open().stream().map(Explained::branch).toList();
        Optional<String> unread = unknown.stream()
                .map(Trace::sentence)
                .findFirst()
                .or(() -> open.stream()
                        .filter(branch -> !branch.isComplete() && branch.relation() == Baseline.Relation.SAME)
                        .map(Divergence::sentence)
                        .findFirst());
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

    /** Describes a branch in a sentence that any caller may see, because it names no key and no path. */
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
