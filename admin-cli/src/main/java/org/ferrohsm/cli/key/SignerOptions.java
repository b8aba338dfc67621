// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say where the keys are that sign, and how they sign. */
final class SignerOptions {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Mixin
    ServerOptions server = new ServerOptions();

    @Option(
            names = "--public",
            paramLabel = "FILE",
            description =
                    "the public key, certificate or OpenPGP fingerprint that must verify the signature, and so chooses the version; repeat it to sign with several (default: the server's newest)")
    List<Path> publicKeys = new ArrayList<>();

    /** Whether the keys can be reached without a question. */
    boolean hasCredential() {
        return server.url != null || pin.isGiven();
    }

    List<PinnedKey> pins() {
        return publicKeys.stream().map(PinnedKey::read).toList();
    }

    void requireServerFor(boolean sendsData) {
        if (server.url == null && (!publicKeys.isEmpty() || sendsData)) {
            throw new CliException(ExitCode.USAGE, "--public and --send-data need --server URL");
        }
    }

    Signers open(Invocation invocation, boolean sendsData) {
        Optional<AuthenticatedClient> client = server.connect(invocation);
        if (client.isPresent()) {
            ServerOptions.refuse(pin, choice);
            return new ServiceSigners(invocation, client.get(), signing, sendsData);
        }
        Hsm hsm = invocation.open();
        try {
            return new TokenSigners(invocation, hsm, pin.login(invocation, hsm, choice.in(hsm)), signing);
        } catch (RuntimeException e) {
            hsm.close();
            throw e;
        }
    }
}
