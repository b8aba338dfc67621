// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.verify.Coverage;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.AuditOperations.AnchorStatus;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.anchor.AnchorCopies;

/**
 * What stands between the log and a rollback. Why an anchor is away or was not read can name a credential, and stays out.
 *
 * @param configured the anchors, after each was handed a new checkpoint
 */
record AnchorEvidence(Scope scope, List<AnchorStatus> configured) {
    private static final int MAX_DAYS = 5;

    void judgePlaces(StoreOperations.Installation installation) {
        Assessment assessment = scope.assessment();
        if (configured.isEmpty()) {
            assessment.fail(
                    Check.ANCHORED_LOG,
                    scope.add(Sheet.ANCHORS, "(none)", "", "", "", ""),
                    "No anchor is configured, so an older copy of the whole store would go unnoticed.");
        }
        for (AnchorStatus anchor : configured) {
            Optional<Instant> away = anchor.problem().map(problem -> Instant.ofEpochMilli(anchor.awaySince()));
            Row row =
                    scope.add(Sheet.ANCHORS, anchor.name(), anchor.records(), anchor.pending(), anchor.dropped(), away);
            if (away.isPresent()) {
                assessment.fail(Check.ANCHORED_LOG, row, "The anchor " + anchor.name() + " cannot be reached.");
            }
        }
        if (installation.database().stream().anyMatch(fact -> fact.name().equals(StoreOperations.ANCHORS_IN_FOLDER))) {
            String text = "An anchor is in the store's own folder, so an older copy of that folder would replace both.";
            assessment.fail(Check.ANCHORED_LOG, Row.header(Sheet.ANCHORS), text);
            assessment.missing(Row.header(Sheet.ANCHORS), text, Check.INTACT_LOG);
        }
        assessment.conclude(
                Check.ANCHORED_LOG,
                Words.count(configured.size(), "anchor")
                        + " took the newest checkpoint. Who can change an anchor was not seen.");
    }

    /** {@code end} is the number of records from before this run. */
    void judgeCopies(VerifyReport report, List<AnchorCopies.Unread> unread, boolean copiesWereGiven, long end) {
        for (AnchorCopies.Unread anchor : unread) {
            // An authority keeps nothing, and what a bucket or a witness has can only come by --anchor.
            boolean isExplained = anchor.name().startsWith("tsa-")
                    || (copiesWereGiven && anchor.name().matches("(s3|witness)-.*"));
            Row row = fact("anchor not read", anchor.name());
            if (!isExplained) {
                missing(
                        row,
                        "The anchor " + anchor.name() + " was not read, so the log was not compared with it"
                                + (anchor.failed() ? ": `ferrohsm audit verify` says why." : "."));
            }
        }
        List<VerifyReport.Comparison> confirming =
                report.anchors().stream().filter(anchor -> anchor.matched() > 0).toList();
        if (confirming.isEmpty()) {
            missing(Row.header(Sheet.ANCHORS), "No anchor's copy confirms the log, so a rollback would not show.");
        } else if (confirming.stream().allMatch(anchor -> anchor.matched() == 1 && anchor.covered() >= end)) {
            missing(
                    Row.header(Sheet.ANCHORS),
                    "The anchors have only the newest checkpoint, so an earlier rollback would not show.");
        } else {
            report.gaps().forEach(gap -> judge(gap, unread.isEmpty()));
        }
    }

    private void judge(Coverage.Gap gap, boolean allWereRead) {
        LocalDate first = LocalDate.ofInstant(scope.since(), ZoneOffset.UTC);
        LocalDate last = LocalDate.ofInstant(scope.until().minusMillis(1), ZoneOffset.UTC);
        if (gap.to().isBefore(first) || gap.from().isAfter(last)) {
            return;
        }
        Row row = fact("anchored late", gap.sentence());
        List<String> days = gap.unanchored().stream()
                .filter(day -> !day.isBefore(first) && !day.isAfter(last))
                .map(LocalDate::toString)
                .toList();
        if (!days.isEmpty()) {
            String text = "No anchor has a timely checkpoint of the records of "
                    + String.join(", ", days.subList(0, Math.min(days.size(), MAX_DAYS)))
                    + (days.size() > MAX_DAYS ? " and " + Words.count(days.size() - MAX_DAYS, "more day") : "") + ".";
            scope.assessment().missing(row, text, Check.INTACT_LOG);
            if (allWereRead) {
                scope.assessment().fail(Check.ANCHORED_LOG, row, text);
            } else {
                scope.assessment().unseen(row, text, Check.ANCHORED_LOG);
            }
        } else if (gap.until().isEmpty()) {
            missing(row, gap.sentence());
        } else {
            // Each of these days has a checkpoint, but not of its last records.
            scope.assessment().missing(row, gap.sentence(), Check.INTACT_LOG);
        }
    }

    private void missing(Row row, String text) {
        scope.assessment().missing(row, text, Check.INTACT_LOG, Check.ANCHORED_LOG);
    }

    private Row fact(String name, String value) {
        return scope.add(Sheet.LOG, name, value);
    }
}
