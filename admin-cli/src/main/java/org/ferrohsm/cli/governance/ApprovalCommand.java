// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(name = "approval", description = "shows, approves and denies requests", synopsisSubcommandLabel = "VERB")
public final class ApprovalCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new ApprovalList(run),
                new ApprovalWatch(run),
                new ApprovalShow(run),
                new ApprovalVote.Approve(run),
                new ApprovalVote.Deny(run),
                new ApprovalVote.Revoke(run),
                new ApprovalExport(run),
                new ApprovalSign(run),
                new ApprovalImport(run));
    }
}
