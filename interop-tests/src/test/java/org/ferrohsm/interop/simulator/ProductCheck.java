// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One check in the source of the governance or the backups: an {@code if} that only refuses, or a call of a method that does.
 *
 * @param from where its condition or its call begins in the file's text
 */
record ProductCheck(Path file, int from, int to, boolean isCall) {
    private static final Path CORE = Path.of("../hsm-core/src/main/java/org/ferrohsm/core");

    private static final Pattern GUARD = Pattern.compile(
            "\\bif \\(([^;{}]*)\\) \\{\\n(?: *//.*\\n)* *(?:throw |return (?:Optional.of\\(\\s*\"|new Decision.Deny|refuse))");
    private static final Pattern CALL = Pattern.compile(
            "[;{}]\\n(?: *//.*\\n)* +((?:\\w+\\.)*(?:require(?!NonNull)|refuse|check(?!point)|verify)\\w*\\([^;{}]*\\);)");

    static List<ProductCheck> all() {
        List<ProductCheck> all = new ArrayList<>();
        for (Path file : Stream.of("governance", "backup")
                .flatMap(name -> Folders.files(CORE.resolve(name)).stream())
                .toList()) {
            String text = Folders.text(file);
            // The code after a test of a type does not compile without it.
            GUARD.matcher(text)
                    .results()
                    .filter(found -> !found.group(1).contains("instanceof"))
                    .forEach(found -> all.add(new ProductCheck(file, found.start(1), found.end(1), false)));
            Matcher calls = CALL.matcher(text);
            for (int at = 0; calls.find(at); at = calls.end() - 1) {
                all.add(new ProductCheck(file, calls.start(1), calls.end(1), true));
            }
        }
        return all;
    }

    /** Rewrites the check so that it refuses only if a Java expression is true. */
    void makeDependOn(String expression, StringBuilder source) {
        String form = isCall ? "try { %s } catch (Exception refusal$) { if (%s) throw refusal$; }" : "(%s) && %s";
        source.replace(from, to, form.formatted(source.substring(from, to), expression));
    }

    @Override
    public String toString() {
        String text = Folders.text(file);
        return file.getFileName() + ":" + text.substring(0, from).lines().count() + " "
                + text.substring(from, to).replaceAll("\\s+", " ");
    }
}
