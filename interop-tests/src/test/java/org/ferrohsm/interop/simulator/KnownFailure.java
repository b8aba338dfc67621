// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.List;
import java.util.stream.Stream;

/**
 * A failure of the product that is not mended yet: an entry of {@code known-failures.txt}.
 *
 * @param symptoms what the checks say of it
 * @param sayings what the product says of it, where the symptom alone would excuse other failures too
 * @param after it shows only in runs that have a move for each of these patterns
 */
record KnownFailure(String title, List<String> symptoms, List<String> sayings, List<String> after, List<Step> replay) {
    static final List<KnownFailure> ALL = Stream.of(
                    Folders.text(Tables.FOLDER.resolve("known-failures.txt")).split("\n\n"))
            .filter(entry -> !entry.startsWith("#"))
            .map(KnownFailure::parse)
            .toList();

    private static KnownFailure parse(String entry) {
        return new KnownFailure(
                entry.lines().findFirst().orElseThrow(),
                field(entry, "symptom"),
                field(entry, "saying"),
                field(entry, "after"),
                Step.parseAll(String.join(" ", field(entry, "replay"))));
    }

    private static List<String> field(String entry, String name) {
        return entry.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length()).strip())
                .toList();
    }

    boolean explains(Failure failure) {
        return symptoms.contains(failure.symptom())
                && sayings.stream().allMatch(failure.detail()::contains)
                && after.stream()
                        .allMatch(pattern -> failure.played().stream().anyMatch(move -> move.matches(pattern)));
    }
}
