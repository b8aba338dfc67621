// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "job",
        description = "rotates, archives and purges all keys that are due, or verifies all objects",
        synopsisSubcommandLabel = "VERB")
public final class JobCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new JobVerb.Start(run),
                new JobVerb.Listing(run),
                new JobVerb.Pause(run),
                new JobVerb.Resume(run),
                new JobVerb.Cancel(run));
    }
}
