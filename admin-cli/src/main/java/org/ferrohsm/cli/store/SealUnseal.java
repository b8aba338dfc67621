// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code seal unseal}. */
@Command(name = "unseal", description = "gives a sealed daemon a passphrase or a share; needs no PIN")
public final class SealUnseal extends Verb {
    @Mixin
    SecretOption secrets = new SecretOption();

    SealUnseal(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm daemon = invocation
                .daemon()
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "no daemon serves this store: start `ferrohsm daemon`, and then unseal it"))) {
            SealOperations seals = daemon.admin().seals();
            SealOperations.Status status = seals.status();
            List<String> lines = List.of("The daemon is already unsealed, so no secret was checked.");
            if (status.sealed()) {
                status = unseal(seals);
                lines = status.sealed() ? SealStatus.progress(status) : List.of("The daemon is unsealed.");
            }
            invocation
                    .output()
                    .statement(
                            lines,
                            new TreeMap<>(Map.of(
                                    "sealed",
                                    status.sealed(),
                                    "seals",
                                    status.seals().stream()
                                            .map(SealStatus::fields)
                                            .toList())));
        }
        return ExitCode.OK;
    }

    private SealOperations.Status unseal(SealOperations seals) {
        if (secrets.sources.isEmpty()) {
            secrets.sources.add(SecretOption.ASK);
        }
        try (SecretBytes secret = secrets.read(invocation)) {
            return seals.unseal(secret);
        }
    }
}
