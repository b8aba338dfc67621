// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Holder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code user add}. */
@Command(
        name = "add",
        description = {
            "gives a person their own PIN",
            "Programs accept it with the name in front, as alice:PIN. C_LoginUser takes name and PIN" + " separately."
        })
public final class UserAdd extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    UserOption user = new UserOption();

    @Mixin
    SoPinOption pin = new SoPinOption();

    @Option(
            names = "--new-pin",
            paramLabel = "SOURCE",
            description = "the first PIN: env:NAME or file:PATH (default: prompt)")
    @Nullable
    String newPin;

    UserAdd(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Holder holder = user.holder();
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            try (SecretBytes first = invocation.pins().fresh(newPin, "PIN of " + holder.name(), "--new-pin")) {
                hsm.admin().tokens().addUser(session.handle(), holder.name(), user.officer, first);
            }
        }
        String name = holder.name();
        invocation
                .output()
                .statement(
                        name + " has a PIN now and logs in with \"" + name + ":PIN\" where a program asks for the "
                                + (user.officer ? "SO" : "user") + " PIN.",
                        Map.of("user", name, "role", holder.role().name()));
        return ExitCode.OK;
    }
}
