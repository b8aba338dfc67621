// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.seal.provider.Ceremony;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Option;

/** The passphrase or the shares of an existing seal. */
final class SecretOption {
    static final String ASK = "ask";

    @Option(
            names = "--secret",
            paramLabel = "SOURCE",
            description =
                    "a seal's passphrase or one of its shares: env:NAME, file:PATH or ask. Repeat it for more shares")
    List<String> sources = new ArrayList<>();

    /** The secrets on a line each; empty without the option. */
    SecretBytes read(Invocation invocation) {
        try (SecretLines secrets = new SecretLines(new ArrayList<>())) {
            for (String source : sources) {
                secrets.lines()
                        .add(invocation
                                .pins()
                                .current(source.equals(ASK) ? null : source, "passphrase or share", "--secret"));
            }
            return secrets.text();
        }
    }

    /** Lets {@code work} open a backup with the secrets or, without the option, with the automatic seals. */
    <T> T unsealing(Invocation invocation, Function<SealKeySource, T> work) {
        try (SecretBytes secrets = read(invocation);
                Ceremony ceremony = new Ceremony(invocation.config().seals(), System::nanoTime)) {
            return work.apply(ceremony.with(secrets, ""));
        }
    }
}
