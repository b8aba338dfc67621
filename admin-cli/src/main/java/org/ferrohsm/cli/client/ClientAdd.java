// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.cli.command.FetchWarnings;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.UnknownNames;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.text.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code client add}. */
@Command(
        name = "add",
        description = {
            "adds a program or a person as a client of the HTTP service, of KMIP, or of PKCS#11 and Java over the network",
            "A client can do only what is listed here. If a policy is in force, its own quorum must approve."
        })
public final class ClientAdd extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the client's name, e.g. ci")
    String name = "";

    @Option(
            names = "--owner",
            required = true,
            split = ",",
            paramLabel = "PERSON",
            description = "the people who control it; they cannot approve its requests")
    List<String> owners = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "RIGHT",
            description =
                    "sign, verify, encrypt, decrypt, rewrap, wrap, unwrap, derive, decapsulate, create, rotate, destroy, edit, suspend, cosign, introspect, review, audit, audit-all, backup, monitor, remote, release, kmip, fetch")
    List<Right> rights = new ArrayList<>();

    @Option(
            names = "--keys",
            split = ",",
            paramLabel = "LABEL",
            description = "the labels of its keys; * matches any characters")
    List<String> keys = new ArrayList<>();

    @Option(
            names = "--issuers",
            split = ",",
            paramLabel = "ISSUER",
            description = "the issuers that it can get JWTs from")
    List<String> issuers = new ArrayList<>();

    @Option(
            names = "--subjects",
            split = ",",
            paramLabel = "SUBJECT",
            description = "whom those JWTs can be about, besides the client itself; * matches any characters")
    List<String> subjects = new ArrayList<>();

    @Option(
            names = "--replace",
            description =
                    "replaces all settings of an existing client; removing an owner or \"release\" revokes its credentials")
    boolean replace;

    ClientAdd(Invocation invocation) {
        super(invocation);
    }

    /** With {@code --replace}, the client can lose rights, keys and credentials. */
    @Override
    protected boolean mayTakeRights() {
        return replace;
    }

    @Override
    protected ExitCode run() {
        if (keys.isEmpty()
                && !Set.of(Right.INTROSPECT, Right.REVIEW, Right.AUDIT, Right.MONITOR, Right.REMOTE)
                        .containsAll(rights)) {
            throw new CliException(
                    ExitCode.USAGE, "say which keys these rights are for: --keys LABEL, or --keys '*' for all");
        }
        Client client = new Client(name, owners, rights, keys, issuers, subjects);
        client.releaseConflict().or(client::kmipConflict).ifPresent(why -> {
            throw new CliException(ExitCode.USAGE, why);
        });
        String next = rights.contains(Right.KMIP)
                ? nextStep("certificate", "kmip")
                : rights.contains(Right.REMOTE) ? nextStep("file", "remote") : nextStep("API token", "token");
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            UnknownNames.in(invocation, hsm, session).check(client);
            if (replace) {
                new FetchWarnings(invocation, hsm, session).byChangeOf(name, Optional.of(client));
            }
            boolean hadCredentials = replace && hasCredentials(hsm, session);
            hsm.admin().clients().put(session.handle(), client, replace);
            if (hadCredentials && !hasCredentials(hsm, session)) {
                invocation.remark(
                        "Warning: this change revoked all credentials of " + name + ". Create a new " + next + ".");
            }
        }
        invocation
                .output()
                .statement(
                        replace
                                ? "Changed the client " + name + "."
                                : "Added the client " + name + ". Create its " + next + ".",
                        Map.of("client", name));
        return ExitCode.OK;
    }

    private boolean hasCredentials(Hsm hsm, Session session) {
        return hsm.admin().clients().list(session.handle()).stream()
                .anyMatch(each ->
                        each.client().name().equals(name) && !each.credentials().isEmpty());
    }

    private String nextStep(String credential, String verb) {
        return credential + " with "
                + choice.passOn(ShellCommand.of("ferrohsm client " + verb).argument(name));
    }
}
