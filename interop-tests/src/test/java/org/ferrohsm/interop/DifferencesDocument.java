// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.interop.fixture.TableRow;

/** docs/reference/softhsm.md: where SoftHSM2 does not answer as the specification says, and so not as FerroHSM does. */
final class DifferencesDocument {
    private static final String ABSENT = "no such function";
    private static final String UNSUPPORTED = "CKR_FUNCTION_NOT_SUPPORTED";

    private DifferencesDocument() {}

    static String render(List<TableRow> softHsm) {
        List<TableRow> wrong = softHsm.stream().filter(row -> !row.isRight()).toList();
        Set<String> absent = functions(wrong, ABSENT);
        Set<String> unsupported = functions(wrong, UNSUPPORTED);
        List<String> lines = new ArrayList<>();
        lines.add("# Where FerroHSM and SoftHSM2 differ");
        lines.add("");
        lines.add("Both libraries get every function of PKCS#11 3.2 before `C_Initialize`, with bad handles, with NULL"
                + " arguments, out of order, with no buffer or one that is too short,");
        lines.add("and in sessions that do not allow the call: " + softHsm.size()
                + " calls in all. FerroHSM returns what the specification requires each time.");
        lines.add("This page lists where SoftHSM2 (2.6.1, Debian 12) does not, with the section of PKCS#11 3.2. The"
                + " [profiles](profiles.md#refused-calls) also refuse calls that could reveal a key.");
        lines.add("");
        lines.add("## Functions that SoftHSM2 lacks");
        lines.add("");
        lines.add("They are newer than PKCS#11 2.40: " + names(absent) + ".");
        lines.add("");
        lines.add("## Functions that SoftHSM2 refuses");
        lines.add("");
        lines.add("They return `" + UNSUPPORTED + "`: " + names(unsupported) + ".");
        lines.add("");
        lines.add("## Other return values");
        lines.add("");
        lines.add("| function | situation | PKCS#11 requires | section | SoftHSM2 returns |");
        lines.add("|---|---|---|---|---|");
        Set<String> rows = new LinkedHashSet<>();
        for (TableRow row : wrong) {
            if (!absent.contains(row.function()) && !unsupported.contains(row.function())) {
                rows.add(line(row));
            }
        }
        lines.addAll(rows);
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

    private static String line(TableRow row) {
        String change = row.change().isEmpty() ? "" : " (" + row.change() + ")";
        return "| `" + row.function() + "` | " + row.situation() + change + " | " + row.rightCodes() + " | "
                + row.section() + " | " + row.got() + " |";
    }
}
