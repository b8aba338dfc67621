// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "token",
        description = "creates, shows and deletes tokens, and sets their PINs",
        synopsisSubcommandLabel = "VERB")
public final class TokenCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new TokenInit(run),
                new TokenList(run),
                new TokenShow(run),
                new TokenSetPin(run),
                new TokenUnlock(run),
                new TokenResetTries(run),
                new TokenResetSoPin(run),
                new TokenResetTime(run),
                new TokenDelete(run));
    }
}
