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
        name = "user",
        description = "gives people their own PINs, so that the audit log and policies can tell them apart",
        synopsisSubcommandLabel = "VERB")
public final class UserCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(new UserRequest(run), new UserAdd(run), new UserList(run), new UserRemove(run));
    }
}
