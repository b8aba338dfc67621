// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code client revoke}. */
@Command(name = "revoke", description = "revokes a credential at once, in all services")
public final class ClientRevoke extends CredentialVerb {
    @Parameters(index = "1", paramLabel = "ID", description = "the credential's id, from `client list --credentials`")
    String id = "";

    ClientRevoke(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            hsm.admin().clients().revokeCredential(login(hsm), client, id);
        }
        invocation
                .output()
                .statement("Revoked the credential " + id + " of " + client + ".", Map.of("client", client, "id", id));
        return ExitCode.OK;
    }
}
