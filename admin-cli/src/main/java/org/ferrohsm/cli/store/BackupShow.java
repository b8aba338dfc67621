// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.List;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.LostKeys;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.RecoveryOperations.MissingKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code backup show}. */
@Command(
        name = "show",
        description = {
            "lists the keys that a backup or an old store has, and a token lacks",
            "`ferrohsm key recover` brings them back, with the state and the tags that are shown."
        })
public final class BackupShow extends Verb {
    @Parameters(paramLabel = "SOURCE", description = LostKeys.SOURCE)
    String source = "";

    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    BackupShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            LostKeys lost = LostKeys.read(invocation, hsm, pin.login(invocation, hsm, choice.in(hsm)), source, false);
            invocation
                    .output()
                    .table(
                            List.of("name", "version", "type", "state", "tags", "destroyed", "uniqueId"),
                            lost.keys().stream().map(LostKeys::fields).toList());
            if (lost.keys().isEmpty()) {
                invocation.remark("The source has no key that the token lacks.");
            }
            for (MissingKey key : lost.keys()) {
                key.obstacle()
                        .ifPresent(
                                why -> invocation.remark("Cannot recover " + LostKeys.title(key) + ": " + why + "."));
            }
            lost.notes().forEach(invocation::remark);
        }
        return ExitCode.OK;
    }
}
