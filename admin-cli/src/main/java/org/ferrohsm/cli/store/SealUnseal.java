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
import picocli.CommandLine.Command;

/** {@code seal unseal}. */
@Command(
        name = "unseal",
        description = {
            "gives a sealed daemon a passphrase or a share; needs no PIN",
            "Asks for one, unless you give --secret."
        })
public final class SealUnseal extends Verb {

    SealUnseal(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<Hsm> daemons = invocation.daemons();
        if (daemons.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "no daemon serves this store: start `ferrohsm daemon`, and then unseal it. If `ferrohsm serve` is running, use its account and its store");
        }
        try {
            unseal(daemons.stream().map(daemon -> daemon.admin().seals()).toList());
        } finally {
            daemons.forEach(Hsm::close);
        }
        return ExitCode.OK;
    }

    private void unseal(List<SealOperations> daemons) {
        SealOperations.Status status = daemons.get(0).status();
        List<String> lines = List.of("The daemon is already unsealed, so no secret was checked.");
        List<SealOperations.Status> results = daemons.stream()
                .filter(seals -> seals.status().sealed())
                .map(seals -> seals.unseal(invocation.secretsOrAsk()))
                .toList();
        if (!results.isEmpty()) {
            status = results.stream()
                    .filter(SealOperations.Status::sealed)
                    .findFirst()
                    .orElse(results.get(0));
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
                                status.seals().stream().map(SealStatus::fields).toList())));
    }
}
