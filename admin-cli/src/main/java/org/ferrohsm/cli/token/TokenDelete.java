// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code token delete}. */
@Command(
        name = "delete",
        description = {
            "deletes a token with all its keys",
            "The token must be named. If it has a policy, its administration quorum must approve."
        })
public final class TokenDelete extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    TokenDelete(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        // Otherwise a script that is run twice would delete whichever token is left.
        if (!choice.isGiven()) {
            throw new CliException(ExitCode.USAGE, "name the token to delete: see `ferrohsm token list`");
        }
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            confirmation.require(
                    invocation.terminal(), "delete the token with " + token.described() + ", and every key in it");
            try (SecretBytes officer = soPin.current(invocation, token.info().label())) {
                hsm.admin().tokens().delete(token.slot(), officer);
            }
            invocation.output().statement("Deleted the token with " + token.described() + ".", token.fields());
            Remnants.mention(invocation, hsm);
        }
        return ExitCode.OK;
    }
}
