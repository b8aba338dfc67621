// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "policy",
        description = "manages the rules about which operations need approval",
        synopsisSubcommandLabel = "VERB")
public final class PolicyCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new PolicyCheck(run),
                new PolicyShow(run),
                new PolicyDiff(run),
                new PolicyUpgradeVerb(run),
                new PolicyApply(run),
                new PolicyExplain(run),
                new PolicyReplay(run));
    }
}
