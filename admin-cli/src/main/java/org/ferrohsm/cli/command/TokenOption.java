// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.List;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.text.ShellCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that says which token. */
public class TokenOption {
    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "label, serial or slot:N (not needed if there is only one token)")
    protected @Nullable String token;

    public final boolean isGiven() {
        return token != null;
    }

    /** Repeats the option in a command that is advised. */
    public final ShellCommand passOn(ShellCommand command) {
        return token == null ? command : command.option("--token", token);
    }

    /** The token that is meant. */
    public final Token in(Hsm hsm) {
        return choose(hsm, token);
    }

    /** The token that is meant by this value of {@code --token}, or without one. */
    public static Token choose(Hsm hsm, @Nullable String token) {
        List<Token> tokens = hsm.tokens();
        if (tokens.isEmpty()) {
            // Tokens that cannot be used are left out of the list. Asking for one fails with the reason.
            tokens = hsm.damagedSlots().stream().map(hsm::token).toList();
        } else if (token == null && tokens.size() == 1 && !hsm.damagedSlots().isEmpty()) {
            // Which token is meant must not depend on which of them open.
            throw new CliException(
                    ExitCode.AMBIGUOUS,
                    "there are several tokens, and only " + tokens.get(0).described()
                            + " opens: choose it with --token LABEL, SERIAL or slot:N, or run `ferrohsm doctor`");
        }
        return TokenChoice.of(token, tokens);
    }
}
