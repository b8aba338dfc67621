// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code client list}. */
@Command(name = "list", aliases = "ls", description = "lists the clients and their rights, or their credentials")
public final class ClientList extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Option(names = "--credentials", description = "lists the credentials, with their ids and when they expire")
    boolean credentials;

    ClientList(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Table table = credentials
                ? new Table("client", "id", "kind", "expires", "account", "certificate")
                : new Table("name", "owners", "rights", "keys", "issuers", "subjects");
        try (Hsm hsm = invocation.open()) {
            for (ClientInfo info :
                    hsm.admin().clients().list(hsm.session(choice.in(hsm)).handle())) {
                Client client = info.client();
                if (credentials) {
                    info.credentials()
                            .forEach(each -> table.add(
                                    client.name(),
                                    each.id(),
                                    kind(each),
                                    Table.time(each.expires()),
                                    each.presenter().orElse("any"),
                                    each.kmipCertificate().orElse("")));
                } else {
                    table.add(
                            client.name(),
                            client.owners(),
                            client.rights().stream().map(Right::toString).toList(),
                            client.keys(),
                            client.issuers(),
                            client.subjects());
                }
            }
        }
        table.print(invocation);
        return ExitCode.OK;
    }

    private static String kind(CredentialInfo credential) {
        if (credential.kmipCertificate().isPresent()) {
            return "KMIP";
        }
        if (credential.isRemote()) {
            return "remote";
        }
        return credential.certificate() ? "certificate or JWT" : "token";
    }
}
