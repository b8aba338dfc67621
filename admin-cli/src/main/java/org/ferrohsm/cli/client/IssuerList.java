// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.Locale;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code issuer list}. */
@Command(name = "list", aliases = "ls", description = "lists the issuers, or their keys")
public final class IssuerList extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Option(names = "--keys", description = "lists the published keys, with their states")
    boolean keys;

    IssuerList(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Table table = keys
                ? new Table("issuer", "kid", "state", "until")
                : new Table("name", "url", "algorithm", "audiences", "rotates");
        try (Hsm hsm = invocation.open()) {
            for (IssuerInfo info :
                    hsm.admin().issuers().list(hsm.session(choice.in(hsm)).handle())) {
                IssuerSettings issuer = info.settings();
                if (keys) {
                    info.keys()
                            .forEach(key -> table.add(
                                    issuer.name(),
                                    key.kid(),
                                    key.state().name().toLowerCase(Locale.ROOT),
                                    Table.time(key.until())));
                } else {
                    table.add(
                            issuer.name(),
                            issuer.url(),
                            issuer.algorithm(),
                            issuer.audiences(),
                            Table.time(info.keys().get(0).until()));
                }
            }
        }
        table.print(invocation);
        return ExitCode.OK;
    }
}
