// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code token unlock}. */
@Command(
        name = "unlock",
        description = "sets the user PIN as security officer, if it is locked, forgotten or not set yet")
public final class TokenUnlock extends Verb {
    @Mixin
    TokenName choice = new TokenName();

    @Mixin
    SoPinOption officer = new SoPinOption();

    @Option(
            names = "--new-pin",
            paramLabel = "SOURCE",
            description = "the new user PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String newPin;

    TokenUnlock(Invocation invocation) {
        super(invocation);
    }

    /** The old PIN stops working. */
    @Override
    protected boolean mayTakeRights() {
        return true;
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = officer.login(invocation, hsm, token);
            try (SecretBytes user = invocation.pins().fresh(newPin, "user PIN", "--new-pin")) {
                session.initPin(user);
            }
            Token unlocked = hsm.token(token.slot());
            invocation
                    .output()
                    .statement("Set the user PIN of the token with " + token.described() + ".", unlocked.fields());
            Remnants.mention(invocation, hsm);
        }
        return ExitCode.OK;
    }
}
