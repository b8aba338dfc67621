// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.audit.verify.VerifyReport.Comparison;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.ferrohsm.cli.command.Plural;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code audit verify}: the findings, then what was compared and what was not.
 *
 * @param what what to call the log
 * @param keysGiven whether the auditor brought the checkpoint keys
 * @param stateUnknown why the tokens could not be compared with the log, null if they could
 * @param rootDamaged whether that reason is damage to the root key
 * @param unread the configured anchors that were not compared
 * @param lost which checkpoints of earlier runs the anchors no longer have
 * @param anchorMissing whether one is lost, or {@code --require-anchor} was given and is not met
 */
record VerifyView(
        VerifyReport report,
        String what,
        boolean keysGiven,
        @Nullable String stateUnknown,
        boolean rootDamaged,
        List<AnchorCopies.Unread> unread,
        List<String> lost,
        boolean anchorMissing) {
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (rootDamaged) {
            lines.add("DAMAGED: the store's root key cannot be read, so its tokens cannot be used.");
        }
        if (report.isOk()) {
            String verdict = anchorMissing ? "UNCONFIRMED: " : "OK: ";
            lines.add((rootDamaged ? "However, " : verdict) + what + " is intact, "
                    + Plural.of(report.count() - report.first(), "record") + ", "
                    + Plural.of(report.checkpoints(), "checkpoint") + ".");
        }
        lost.forEach(sentence -> lines.add(TextOutput.text(sentence)));
        report.findings().forEach(defect -> lines.add(line(defect)));
        if (report.unlisted() > 0) {
            lines.add("Not listed: " + Plural.of(report.unlisted(), "more finding") + " of the same kinds.");
        }
        report.forks().forEach(fork -> lines.add("FORK: " + fork.sentence()));
        if (report.first() > 0) {
            lines.add(
                    "Not checked: the archived " + records(0, report.first()) + ". Give the archives with --archive.");
        }
        if (report.began() != null) {
            lines.add((report.first() == 0 ? "The log began at " : "The first record that was checked is from ")
                    + PeriodOptions.time(report.began()) + ".");
        }
        if (report.count() > report.first()) {
            lines.add(chain());
            lines.add(checkpoints());
        }
        report.anchors().forEach(anchor -> lines.add(line(anchor)));
        unread.forEach(anchor -> lines.add(TextOutput.text(anchor.sentence())));
        if (report.anchored() > 0 && report.isOk()) {
            report.gaps().stream()
                    .filter(gap -> gap.until().isPresent() || !gap.unanchored().isEmpty())
                    .forEach(gap -> lines.add(gap.sentence()));
        }
        if (report.anchored() == 0 && report.isOk()) {
            boolean hasOtherLogs = report.anchors().stream().anyMatch(anchor -> anchor.ignored() > 0);
            lines.add(
                    "The log was not compared with an anchor, so an older copy of the whole store would look the same. "
                            + (hasOtherLogs
                                    ? "If you have restored the store, send the new log's first checkpoint with `ferrohsm audit anchor`."
                                    : "Give the anchor's checkpoints with --anchor."));
        } else if (report.anchored() < report.count() && report.isOk()) {
            lines.add("No anchor covers " + records(report.anchored(), report.count()) + ".");
        }
        if (stateUnknown != null) {
            lines.add("The tokens' state was not compared with the log: " + stateUnknown);
        } else if (report.isOk()) {
            lines.add("The tokens' state matches the log.");
        }
        report.clockSteps()
                .forEach(step -> lines.add("The clock of " + TextOutput.text(step.node()) + " was set back by at least "
                        + Plural.of(step.millis() / 1000, "second") + " before record " + step.seq() + "."));
        return lines;
    }

    private String line(Defect defect) {
        return "DAMAGED: record " + defect.seq() + " of " + what + ": "
                + defect.damage().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + defect.detail() + ".";
    }

    private static String line(Comparison anchor) {
        return "Anchor " + anchor.name() + (anchor.agrees() ? " agrees: " : " does not confirm the log: ")
                + Plural.of(anchor.matched(), "matching checkpoint")
                + (anchor.matched() == 0 ? "" : " for " + records(0, anchor.covered()))
                + (anchor.archived() == 0 ? "" : "; " + anchor.archived() + " not compared without the archives")
                + (anchor.excused() == 0 ? "" : "; " + anchor.excused() + " from another history that is on record")
                + (anchor.ignored() == 0
                        ? ""
                        : "; " + anchor.ignored()
                                + " ignored as incomplete, wrongly signed or from another log (a restore starts a new log)")
                + "."
                + (anchor.matched() > 0 || anchor.archived() == 0
                        ? ""
                        : " It lacks the checkpoint that `audit prune` waits for, so it was not configured then, or has lost its end."
                                + " A rollback before the prune shows only with --archive.");
    }

    private String chain() {
        Long macs = report.macsCheckedFrom();
        return "Checked the hash chain of " + records(report.first(), report.count())
                + (macs == null
                        ? ". No MAC was checked: give the verification key with --key."
                        : ", and the MACs of " + records(macs, report.count()) + ".");
    }

    private String checkpoints() {
        long covered = report.covered();
        if (covered == 0) {
            return "No checkpoint covers any record, so anyone with the verification key could have rewritten the log.";
        }
        return "Checkpoints cover " + records(0, covered)
                + (covered < report.count() ? ", but not " + records(covered, report.count()) : "")
                + (keysGiven
                        ? ". They are signed by the keys that you gave."
                        : ". Their key comes from the log itself: give your own copy with --checkpoint-keys.");
    }

    private static String records(long from, long end) {
        return end - from == 1 ? "record " + from : "records " + from + " to " + (end - 1);
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("ok", report.isOk() && !rootDamaged && !anchorMissing);
        if (report.log() != null) {
            fields.put("log", report.log().toString());
        }
        fields.put("first", report.first());
        fields.put("records", report.count() - report.first());
        fields.put("head", HexFormat.of().formatHex(report.headHash()));
        fields.put("openLeases", report.openLeases());
        fields.put("checkpoints", report.checkpoints());
        fields.put("covered", report.covered());
        fields.put("anchored", report.anchored());
        fields.put("anchors", report.anchors().stream().map(VerifyView::fields).toList());
        fields.putAll(AnchorFields.of(report.gaps(), unread));
        fields.put("forks", AnchorFields.forks(report.forks()));
        if (!lost.isEmpty()) {
            fields.put("lostCheckpoints", lost);
        }
        if (report.began() != null) {
            fields.put("began", report.began().toString());
        }
        if (report.macsCheckedFrom() != null) {
            fields.put("macsCheckedFrom", report.macsCheckedFrom());
        }
        Defect gravest = report.finding();
        fields.put(
                "stateCompared",
                stateUnknown == null && (gravest == null || !gravest.damage().breaksChain()));
        fields.put(
                "clockSteps",
                report.clockSteps().stream()
                        .map(step -> new TreeMap<String, Object>(
                                Map.of("seq", step.seq(), "node", step.node(), "millis", step.millis())))
                        .toList());
        if (gravest != null) {
            fields.putAll(fields(gravest));
        }
        fields.put(
                "findings", report.findings().stream().map(VerifyView::fields).toList());
        fields.put("unlistedFindings", report.unlisted());
        return fields;
    }

    private static Map<String, Object> fields(Defect defect) {
        return new TreeMap<>(Map.of("damage", defect.damage().name(), "seq", defect.seq(), "detail", defect.detail()));
    }

    private static Map<String, Object> fields(Comparison anchor) {
        return new TreeMap<>(Map.of(
                "name",
                anchor.name(),
                "agrees",
                anchor.agrees(),
                "matched",
                anchor.matched(),
                "covered",
                anchor.covered(),
                "archived",
                anchor.archived(),
                "excused",
                anchor.excused(),
                "ignored",
                anchor.ignored()));
    }
}
