// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "issuer",
        description = "manages JWT issuers, whose keys rotate by themselves",
        synopsisSubcommandLabel = "VERB")
public final class IssuerCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new IssuerChange.Create(run),
                new IssuerList(run),
                new IssuerChange.Audiences(run),
                new IssuerChange.Import(run),
                new IssuerChange.ImportSecret(run),
                new IssuerCheck(run),
                new IssuerReport(run),
                new IssuerChange.Rotate(run),
                new IssuerChange.Revoke(run),
                new IssuerChange.Remove(run));
    }
}
