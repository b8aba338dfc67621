// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code client token}. */
@Command(
        name = "token",
        description = {
            "creates an API token and prints it, once",
            "If a policy is in force, the SO needs approval for this; the client's owners do not, unless it can fetch keys."
        })
public final class ClientToken extends CredentialVerb {
    @Option(names = "--days", paramLabel = "DAYS", description = "how long it is valid, at most 366 (default: 90)")
    long days = 90;

    ClientToken(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            NewCredential made = hsm.admin().clients().createCredential(login(hsm), client, days);
            String expires = Table.time(made.info().expires());
            invocation.remark(
                    "API token " + made.info().id() + " is valid until " + expires + ". It cannot be shown again.");
            invocation
                    .output()
                    .statement(
                            made.secret(), Map.of("id", made.info().id(), "expires", expires, "secret", made.secret()));
        }
        return ExitCode.OK;
    }
}
