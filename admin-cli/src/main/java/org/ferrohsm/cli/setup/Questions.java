// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;

/** Takes each answer from its option, or else from the terminal, where a wrong one can be typed again. */
public record Questions(Invocation invocation, boolean interactive) {
    /** An answer that cannot be used. */
    public static CliException wrong(String why) {
        return new CliException(ExitCode.USAGE, why);
    }

    /** {@code fallback} is null if there has to be an answer. {@code reader} throws {@link #wrong}. */
    public <T> T ask(
            String option,
            @Nullable String given,
            String question,
            @Nullable String fallback,
            Function<String, T> reader) {
        if (given != null || !interactive) {
            String answer = Optional.ofNullable(given == null ? fallback : given)
                    .orElseThrow(() -> wrong(option + " is missing, and the command cannot ask for it here"));
            try {
                return reader.apply(answer.strip());
            } catch (CliException e) {
                throw wrong(option + ": " + e.getMessage());
            }
        }
        while (true) {
            String typed = invocation
                    .terminal()
                    .line(question + (fallback == null || fallback.isEmpty() ? ": " : " [" + fallback + "]: "))
                    .orElseThrow(() -> new CliException(ExitCode.CANCELLED, "nothing was written"))
                    .strip();
            try {
                return reader.apply(typed.isEmpty() && fallback != null ? fallback : typed);
            } catch (CliException e) {
                invocation.remark("That will not do: " + e.getMessage() + ".");
            }
        }
    }

    /** Takes answers only from options and defaults. */
    public Questions unasked() {
        return new Questions(invocation, false);
    }

    /** Takes an option that is never asked for. */
    <T> T take(String option, @Nullable String given, String fallback, Function<String, T> reader) {
        return unasked().ask(option, given, "", fallback, reader);
    }

    /** Without a terminal, the answer is no unless the option is given. */
    boolean agrees(String option, boolean given, String question) {
        return ask(option, given ? "yes" : null, question, interactive ? "yes" : "no", answer -> {
            if (!answer.matches("(?i)y|yes|n|no")) {
                throw wrong("type yes or no");
            }
            return answer.matches("(?i)y|yes");
        });
    }
}
