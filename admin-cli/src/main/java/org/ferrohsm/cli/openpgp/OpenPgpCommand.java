// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.openpgp;

import java.util.List;
import java.util.concurrent.Callable;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Noun;
import picocli.CommandLine.Command;

/** The noun, with its verbs. */
@Command(
        name = "openpgp",
        description = "shows, renews, extends and revokes the OpenPGP certificate of a key",
        synopsisSubcommandLabel = "VERB")
public final class OpenPgpCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new OpenPgpShow(run),
                new OpenPgpVerb.Renew(run),
                new OpenPgpVerb.AddUserId(run),
                new OpenPgpVerb.RevokeUserId(run),
                new OpenPgpVerb.AddSubkey(run),
                new OpenPgpVerb.RevokeSubkey(run),
                new OpenPgpVerb.Certify(run),
                new OpenPgpVerb.Revoke(run));
    }
}
