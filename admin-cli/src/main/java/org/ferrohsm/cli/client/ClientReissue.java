// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.CredentialOperations.Reissued;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.platform.Accounts;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code client reissue}. */
@Command(
        name = "reissue",
        description = {
            "makes the service's credentials work on a new machine, so that no client must be touched",
            "Run it as root. It gives them to the service's user, and replaces lost files. Each keeps its client, its identity and its end. Under a policy it needs approval, except in the week after a restore."
        })
public final class ClientReissue extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Parameters(paramLabel = "CLIENT", description = "only these clients (default: all)")
    List<String> clients = new ArrayList<>();

    @Option(
            names = "--account",
            paramLabel = "USER",
            description = "the user that the service runs as (default: you; for root, the owner of its folder)")
    @Nullable
    String account;

    ClientReissue(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        ServiceFolder folder = new ServiceFolder(invocation.config());
        String service = account == null ? folder.defaultAccount() : Account.of(account);
        if (account == null
                && Accounts.isRoot()
                && !Files.isDirectory(Path.of(invocation.config().value(ConfigKey.SERVE_FOLDER)))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "serve.folder does not exist, so nothing says which user the service runs as: create it, or give --account");
        }
        // Checked first, so that no secret is replaced by one that cannot be saved.
        folder.requireWritable(service);
        Map<String, ServiceFile> present = folder.credentials(service);
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            long session = soPin.login(invocation, hsm, token).handle();
            Reissued done =
                    hsm.admin().credentials().reissue(session, service, clients, String.join(" ", present.keySet()));
            List<String> files = new ArrayList<>();
            done.files().forEach(file -> files.add(folder.add(file)));
            done.credentials().stream()
                    .flatMap(id -> Stream.ofNullable(present.get(id)))
                    .forEach(file -> files.add(folder.put(file)));
            files.addAll(folder.update(token.slot(), () -> hsm.admin().changes().files(session)));
            report(service, done, files);
            return done.stranded().isEmpty() ? ExitCode.OK : ExitCode.NOT_FOUND;
        }
    }

    private void report(String service, Reissued done, List<String> files) {
        List<String> lines = new ArrayList<>(files);
        lines.add(
                done.credentials().isEmpty()
                        ? "No credential had to change."
                        : "Credentials that now work for a service under " + service + ": "
                                + done.credentials().size() + ".");
        if (!done.files().isEmpty()) {
            lines.add(
                    "The old files of the new secrets no longer work. In a cluster, copy the new ones to every node.");
        }
        done.stranded()
                .forEach(
                        client -> lines.add(
                                "FAILED: the file of the client " + client
                                        + " is lost, and the token does not know what it said. Copy it from the old machine, or run `ferrohsm client jwt` or `client certificate` again."));
        invocation
                .output()
                .statement(
                        lines,
                        Map.of(
                                "account",
                                service,
                                "credentials",
                                done.credentials(),
                                "notes",
                                files,
                                "failed",
                                done.stranded()));
    }
}
