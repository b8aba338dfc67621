// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.setup.Questions;
import org.jspecify.annotations.Nullable;

/** Takes an answer from its option. Only on a new machine does it ask for one that is missing, or fall back on a default. */
record Interview(Questions questions, boolean isNew) {
    static final String NONE = "none";

    /** See {@link Questions#ask}. */
    void ask(
            String option, @Nullable String given, String question, @Nullable String fallback, Consumer<String> taker) {
        if (isNew || given != null) {
            questions.ask(option, given, question, fallback, answer -> {
                taker.accept(answer);
                return answer;
            });
        }
    }

    /** The same for an option whose default suits most servers, so that nobody is asked for it. */
    void take(String option, @Nullable String given, String fallback, Consumer<String> taker) {
        new Interview(questions.unasked(), isNew).ask(option, given, "", fallback, taker);
    }

    /** The names in a list; none for the word none. */
    static List<String> names(String text) {
        List<String> names = Stream.of(text.split("[,;\\h]+", -1))
                .filter(name -> !name.isEmpty())
                .toList();
        for (String name : names) {
            if (!name.matches("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}._@-]{0,63}") || name.equals("and")) {
                throw Questions.wrong(
                        PlainText.quoted(name)
                                + " is not a name: separate names by commas, and use letters, digits, dot, dash and underscore");
            }
            if (names.stream().filter(name::equalsIgnoreCase).count() > 1) {
                throw Questions.wrong(name + " is named twice");
            }
        }
        return names.equals(List.of(NONE)) ? List.of() : names;
    }
}
