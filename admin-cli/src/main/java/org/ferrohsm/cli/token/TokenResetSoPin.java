// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code token reset-so-pin}. */
@Command(
        name = "reset-so-pin",
        description = {
            "replaces a forgotten or locked SO PIN, with a user's PIN and the approval of the policy's administration",
            "The approval fits only the new PIN that you give when you ask, so repeat the command with the same one."
        })
public final class TokenResetSoPin extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    @Mixin
    PinOption user = new PinOption();

    @Option(
            names = "--new-pin",
            paramLabel = "SOURCE",
            description = "the new SO PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String newPin;

    TokenResetSoPin(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = user.login(invocation, hsm, token);
            try (SecretBytes pin = invocation.pins().fresh(newPin, "SO PIN", "--new-pin")) {
                hsm.admin().tokens().resetSoPin(session.handle(), pin);
            }
            Token changed = hsm.token(token.slot());
            invocation
                    .output()
                    .statement("Replaced the SO PIN of the token with " + token.described() + ".", changed.fields());
            Remnants.mention(invocation, hsm);
        }
        return ExitCode.OK;
    }
}
