// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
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
    private final Function<Invocation, Callable<Integer>> renew;

    /** {@code renew} makes the verb of that name, which builds on {@code apply}. */
    public ClientCommand(Function<Invocation, Callable<Integer>> renew) {
        this.renew = renew;
    }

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
                renew.apply(run),
                new ClientReissue(run),
                new ClientRevoke(run),
                new ClientRemove(run));
    }
}
