// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.cli.command.CredentialFile;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.TrustOption;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.GitHubIdentity;
import org.ferrohsm.cli.remote.Identity;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.boot.Machine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for reaching a key through the HTTP service. */
final class ServerOptions {
    /** The CI systems from which the command can fetch a JWT by itself. */
    enum Platform {
        github
    }

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "use the key through the HTTP service at this address")
    @Nullable
    String url;

    @Option(
            names = "--identity",
            paramLabel = "PLATFORM",
            description = "github: use the job's own JWT (default: the API token or JWT in the file that "
                    + CredentialFile.VARIABLE + " names)")
    @Nullable
    Platform platform;

    @Option(
            names = "--audience",
            paramLabel = "TEXT",
            description = "the audience of the job's JWT (default: the server's address)")
    @Nullable
    String audience;

    @Mixin
    TrustOption trust = new TrustOption();

    /** Empty without {@code --server}. */
    Optional<AuthenticatedClient> connect(Invocation invocation) {
        if (url == null) {
            if (platform != null || audience != null || trust.isGiven()) {
                throw new CliException(ExitCode.USAGE, "--identity, --audience and --ca need --server URL");
            }
            return Optional.empty();
        }
        ServiceClient service = trust.connect(url, invocation);
        if (!url.strip().replaceFirst("/+$", "").equalsIgnoreCase(service.origin())) {
            throw new CliException(ExitCode.USAGE, "--server takes no path: use " + service.origin());
        }
        return Optional.of(new AuthenticatedClient(service, identity(invocation, service), invocation::remark));
    }

    static void refuse(PinOption pin, TokenOption choice) {
        if (pin.isGiven() || choice.isGiven()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--server takes neither --pin nor --token: the credential says who signs, and in which token");
        }
    }

    /** The label of the key that is meant. */
    static String label(KeyChoice key) {
        return key.name()
                .orElseThrow(() -> new CliException(ExitCode.USAGE, "--server needs the key's name, and takes no id"));
    }

    private Identity identity(Invocation invocation, ServiceClient service) {
        if (platform != null) {
            return new GitHubIdentity(
                    invocation.environment(),
                    audience == null ? service.origin() : audience,
                    invocation.settings().proxies(),
                    Machine.clock());
        }
        String file = invocation.environment().getOrDefault(CredentialFile.VARIABLE, "");
        if (audience != null) {
            throw new CliException(ExitCode.USAGE, "--audience needs --identity github");
        }
        if (file.isEmpty()) {
            throw new CliException(
                    ExitCode.LOGIN_NEEDED,
                    "--server needs a credential: add --identity github, or set " + CredentialFile.VARIABLE
                            + " to a file with an API token or a JWT");
        }
        return CredentialFile.at(Path.of(file));
    }
}
