// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code token reset-tries}. */
@Command(name = "reset-tries", description = "unlocks all PINs without changing them, as the store's owner")
public final class TokenResetTries extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    TokenResetTries(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            long slot = choice.in(hsm).slot();
            hsm.admin().tokens().resetTries(slot);
            Token token = hsm.token(slot);
            invocation
                    .output()
                    .statement("Unlocked all PINs of the token with " + token.described() + ".", token.fields());
        }
        return ExitCode.OK;
    }
}
