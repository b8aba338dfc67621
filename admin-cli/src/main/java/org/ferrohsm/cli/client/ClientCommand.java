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
        name = "client",
        description =
                "decides who can use the HTTP service, KMIP, or PKCS#11 and Java over the network, and creates their credentials",
        synopsisSubcommandLabel = "VERB")
public final class ClientCommand implements Noun {
    @Override
    public List<Callable<Integer>> verbs(Invocation run) {
        return List.of(
                new ClientAdd(run),
                new ClientList(run),
                new ClientConnections(run),
                new ClientToken(run),
                new ClientCertificate(run),
                new ClientJwt(run),
                new ClientRemote(run),
                new ClientKmip(run),
                new ClientEvidence(run),
                new ClientIdentities(run),
                new ClientReissue(run),
                new ClientRevoke(run),
                new ClientRemove(run));
    }
}
