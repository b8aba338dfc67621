// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GlobTest {
    @Test
    void two_patterns_overlap_exactly_if_a_text_matches_both() {
        List<String> texts = words("ab", 6);
        List<String> patterns = words("ab*", 3);
        for (String one : patterns) {
            List<String> matches = texts.stream()
                    .filter(text -> Glob.matchesAny(List.of(one), text))
                    .toList();
            for (String other : patterns) {
                assertEquals(
                        matches.stream().anyMatch(text -> Glob.matchesAny(List.of(other), text)),
                        Glob.overlap(one, other),
                        one + " " + other);
            }
        }
    }

    @Test
    void patterns_that_overlap_have_a_common_match() {
        List<String> patterns = words("ab*", 5);
        for (String one : patterns) {
            for (String other : patterns) {
                assertEquals(
                        Glob.overlap(one, other) ? Optional.of(true) : Optional.empty(),
                        Glob.commonMatch(one, other)
                                .map(text ->
                                        Glob.matchesAny(List.of(one), text) && Glob.matchesAny(List.of(other), text)),
                        one + " " + other);
            }
        }
    }

    private static List<String> words(String letters, int longest) {
        List<String> words = new ArrayList<>(List.of(""));
        for (int at = 0; words.get(at).length() < longest; at++) {
            String word = words.get(at);
            letters.chars().forEach(letter -> words.add(word + (char) letter));
        }
        return words;
    }
}
