// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.compliance.archive.Draft;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.core.text.UrlPasswords;

/** The results of all checks. One is met only if it was concluded, and nothing has failed or stayed hidden. */
public final class Assessment {
    /** All findings are in {@link Sheet#FINDINGS}; so many of each kind are also kept for the report. */
    private static final int KEPT = 10;

    private static final int MAX_MISSING = 50;

    /** Why a check is not met, or was not seen. */
    public record Shortfall(Status status, String text, Row row) {}

    private static final class Result {
        final List<Shortfall> kept = new ArrayList<>();
        long failed;
        long unseen;
        String conclusion = "";
    }

    private final Draft draft;
    private final Map<Check, Result> results = new EnumMap<>(Check.class);
    private final Set<String> missing = new LinkedHashSet<>();

    public Assessment(Draft draft) {
        this.draft = draft;
    }

    public void fail(Check check, Row row, String text) {
        add(check, new Shortfall(Status.NOT_MET, UrlPasswords.hostsOnly(text), row), ++result(check).failed);
    }

    /** Something that the checks depend on could not be seen. */
    public void unseen(Row row, String text, Check... checks) {
        for (Check check : checks) {
            add(check, new Shortfall(Status.NOT_SEEN, UrlPasswords.hostsOnly(text), row), ++result(check).unseen);
        }
    }

    /** Everything has been looked at. {@code text} says what that was, and is shown if the check is met. */
    public void conclude(Check check, String text) {
        result(check).conclusion = text;
    }

    /** The same for {@code count} things of a {@code kind}. A check that had none to test is not met. */
    public void conclude(Check check, long count, String kind, String note) {
        if (count > 0) {
            conclude(check, ("Looked at " + Words.count(count, kind) + ". " + note).strip());
        } else if (result(check).failed + result(check).unseen == 0) {
            unseen(Row.header(check.evidence().get(0)), "There was no " + kind + " to test.", check);
        }
    }

    /** As {@link #unseen}, for a whole body of evidence, which the reader is told of before any result. */
    public void missing(Row row, String text, Check... checks) {
        missing.add(
                missing.size() < MAX_MISSING || missing.contains(text)
                        ? text
                        : Sheet.FINDINGS.file() + " names more that was not seen.");
        unseen(row, text, checks);
    }

    public List<String> missing() {
        return List.copyOf(missing);
    }

    private void add(Check check, Shortfall shortfall, long count) {
        draft.add(
                Sheet.FINDINGS,
                check,
                shortfall.status(),
                shortfall.text(),
                shortfall.row().sheet().file(),
                shortfall.row().number());
        if (count <= KEPT) {
            result(check).kept.add(shortfall);
        }
    }

    public Status status(Check check) {
        Result result = result(check);
        if (check.isYours()) {
            return Status.YOURS_TO_SHOW;
        }
        if (result.failed > 0) {
            return Status.NOT_MET;
        }
        return result.unseen > 0 || result.conclusion.isEmpty() ? Status.NOT_SEEN : Status.MET;
    }

    public List<Check> with(Status status) {
        return Arrays.stream(Check.values())
                .filter(check -> status(check) == status)
                .toList();
    }

    public List<Shortfall> findings(Check check) {
        return result(check).kept.stream()
                .sorted(Comparator.comparing(Shortfall::status))
                .toList();
    }

    /** How many more findings there are. */
    public long unlisted(Check check) {
        return result(check).failed + result(check).unseen - result(check).kept.size();
    }

    /** Empty unless the check is met. */
    public String conclusion(Check check) {
        return status(check) == Status.MET ? result(check).conclusion : "";
    }

    private Result result(Check check) {
        return results.computeIfAbsent(check, absent -> new Result());
    }
}
