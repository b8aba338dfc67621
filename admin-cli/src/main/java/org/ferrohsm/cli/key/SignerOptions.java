// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say where the keys are that sign, and how they sign. */
final class SignerOptions {
    @Mixin
    KeySource keys = new KeySource();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(
            names = "--public",
            paramLabel = "FILE",
            description =
                    "the public key, certificate or OpenPGP fingerprint that must verify the signature, and so chooses the version; repeat it to sign with several (default: the server's newest)")
    List<Path> publicKeys = new ArrayList<>();

    /** Whether the keys can be reached without a question. */
    boolean hasCredential() {
        return keys.server.url != null || keys.pin.isGiven();
    }

    List<PinnedKey> pins() {
        return publicKeys.stream().map(PinnedKey::read).toList();
    }

    void requireServerFor(boolean sendsData) {
        if (keys.server.url == null && (!publicKeys.isEmpty() || sendsData)) {
            throw new CliException(ExitCode.USAGE, "--public and --send-data need --server URL");
        }
    }

    Signers open(Invocation invocation, boolean sendsData) {
        return keys.open(invocation, signing, sendsData);
    }
}
