// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.admin.WebhookOperations.Webhook;
import org.ferrohsm.platform.Durable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code webhook add}. */
@Command(
        name = "add",
        description = {
            "adds a webhook, or replaces the one of that name",
            "Writes a file with its URL and signing secret, which only the service should be able to read."
        })
public final class WebhookAdd extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Parameters(paramLabel = "NAME", description = "the webhook's name")
    String name = "";

    @Option(
            names = "--format",
            required = true,
            paramLabel = "FORMAT",
            description = "json, slack, teams or mattermost")
    String format = "";

    @Option(
            names = "--url",
            required = true,
            paramLabel = "SOURCE",
            description = "its URL, which is a secret: env:NAME or file:PATH")
    String url = "";

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "where to write the file (default: serve.clients.folder)")
    @Nullable
    Path out;

    WebhookAdd(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String address = readUrl();
        Webhook webhook = WebhookFile.describe(name, format, address);
        Path folder = CredentialFileVerb.createFolder(invocation, out);
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            long session = pin.login(invocation, hsm, token).handle();
            WebhookFile content =
                    WebhookFile.create(token.slot(), name, format, address, Optional.empty(), new SecureRandom());
            Path file = folder.resolve(content.fileName());
            // Written first, so that no approval is spent on a credential that cannot be saved.
            Path pending = Durable.part(file);
            try {
                NewFile.write(pending, true, text -> text.write(content.text()));
                NewFile.sync(pending);
                hsm.admin().webhooks().put(session, webhook, content.digest());
                Durable.move(pending, file);
            } catch (IOException e) {
                throw new CliException(ExitCode.USAGE, "cannot replace " + file + ": name another folder with --out");
            } finally {
                DurableFiles.discard(pending);
            }
            invocation
                    .output()
                    .statement(
                            "Wrote " + file + ". The service will post a first message to " + webhook.host() + ".",
                            Map.of("webhook", name, "file", file.toString()));
        }
        return ExitCode.OK;
    }

    private String readUrl() {
        if (url.startsWith("file:")) {
            return TextFile.text(Path.of(url.substring("file:".length()))).strip();
        }
        if (!url.startsWith("env:")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--url takes env:NAME or file:PATH, not the URL itself, which other users could see in the process list");
        }
        String variable = url.substring("env:".length());
        String value = invocation.environment().getOrDefault(variable, "");
        if (value.isBlank()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--url names the environment variable " + variable + ", which is not set: export it");
        }
        return value.strip();
    }
}
