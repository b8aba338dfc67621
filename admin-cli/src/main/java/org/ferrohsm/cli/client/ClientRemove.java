// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.FetchWarnings;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code client remove}. */
@Command(name = "remove", aliases = "rm", description = "removes a client with its credentials; its keys stay")
public final class ClientRemove extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the client's name")
    String name = "";

    ClientRemove(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            new FetchWarnings(invocation, hsm, session).byChangeOf(name, Optional.empty());
            hsm.admin().clients().remove(session.handle(), name);
        }
        invocation.output().statement("Removed the client " + name + ".", Map.of("client", name));
        return ExitCode.OK;
    }
}
