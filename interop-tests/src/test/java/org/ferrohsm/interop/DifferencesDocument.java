// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.interop.fixture.TableRow;

/** docs/reference/softhsm.md: where SoftHSM2 and FerroHSM answer differently. */
final class DifferencesDocument {
    private static final String ABSENT = "no such function";
    private static final String UNSUPPORTED = "CKR_FUNCTION_NOT_SUPPORTED";

    private DifferencesDocument() {}

    static String render(List<TableRow> softHsm, CallComparison comparison) {
        List<TableRow> wrong = softHsm.stream().filter(row -> !row.isRight()).toList();
        Set<String> absent = functions(wrong, ABSENT);
        Set<String> unsupported = functions(wrong, UNSUPPORTED);
        List<String> lines = new ArrayList<>();
        lines.add("# Where FerroHSM and SoftHSM2 differ");
        lines.add("");
        lines.add(
                "A test gives SoftHSM2 (2.6.1, Debian 12) and FerroHSM the same calls, and writes this page from their answers.");
        lines.add("");
        lines.add("## Keys and mechanisms");
        lines.add("");
        lines.add("[The drop-in](../use/softhsm2.md) has every mechanism of SoftHSM2. Of " + comparison.cases()
                + " cases with curves, key sizes, templates and default attributes, these differ:");
        lines.add("");
        lines.add("| case | SoftHSM2 | the drop-in | remark |");
        lines.add("|---|---|---|---|");
        comparison.explained().forEach(difference -> lines.add(line(difference)));
        lines.add("");
        lines.add(
                "Under its own name, the library has [other defaults](configuration.md) (`compat.defaults`) and refuses a"
                        + " template that gives an attribute two values. Its [profiles](profiles.md#refused-calls) `default` and `strict` also refuse weak"
                        + " keys, and calls that could reveal a key.");
        lines.add("");
        lines.add("## Wrong calls");
        lines.add("");
        lines.add("Both libraries get every function of PKCS#11 3.2 before `C_Initialize`, with bad handles, with NULL"
                + " arguments, out of order, with no buffer or one that is too short,");
        lines.add(
                "and in sessions that do not allow the call: " + softHsm.size()
                        + " calls in all. FerroHSM returns what the specification requires each time. These sections list where SoftHSM2 does not.");
        lines.add("");
        lines.add("### Functions that SoftHSM2 lacks");
        lines.add("");
        lines.add("They are newer than PKCS#11 2.40: " + names(absent) + ".");
        lines.add("");
        lines.add("### Functions that SoftHSM2 refuses");
        lines.add("");
        lines.add("They return `" + UNSUPPORTED + "`: " + names(unsupported) + ".");
        lines.add("");
        lines.add("### Other return values");
        lines.add("");
        lines.add("| functions, with their section of PKCS#11 | situation | PKCS#11 requires | SoftHSM2 returns |");
        lines.add("|---|---|---|---|");
        wrong.stream()
                .filter(row -> !absent.contains(row.function()) && !unsupported.contains(row.function()))
                .collect(Collectors.groupingBy(DifferencesDocument::cells, LinkedHashMap::new, Collectors.toList()))
                .forEach((cells, rows) -> lines.add("| " + withSections(rows) + " | " + cells + " |"));
        return String.join("\n", lines) + "\n";
    }

    private static Set<String> functions(List<TableRow> rows, String answer) {
        return rows.stream()
                .filter(row -> row.got().equals(answer))
                .map(TableRow::function)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static String names(Set<String> functions) {
        return functions.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String line(CallComparison.Difference difference) {
        return "| " + difference.script().name() + " | " + answer(difference.softHsm(), "a value") + " | "
                + answer(difference.ours(), "another value") + " | "
                + difference.script().why() + " |";
    }

    private static String answer(String answer, String forValue) {
        return answer.startsWith("CKR_") ? answer : forValue;
    }

    private static String withSections(List<TableRow> rows) {
        return rows.stream()
                .map(row -> "`" + row.function() + "` (" + row.section() + ")")
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String cells(TableRow row) {
        String change = row.change().isEmpty() ? "" : " (" + row.change() + ")";
        return row.situation() + change + " | " + row.rightCodes() + " | " + row.got();
    }
}
