// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code user add}. */
@Command(
        name = "add",
        description = {
            "gives a person their own PIN",
            "Programs accept it with the name in front, as alice:PIN. C_LoginUser takes name and PIN" + " separately.",
            "Under a policy, the SO cannot choose the PIN, and needs --request."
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

    @Option(
            names = "--request",
            paramLabel = "FILE",
            description = "enrols the PIN that the person has made with `ferrohsm user request`")
    @Nullable
    Path file;

    @Option(
            names = "--replace",
            description = "with --request: replaces a PIN that is forgotten, locked or known to others")
    boolean replace;

    UserAdd(Invocation invocation) {
        super(invocation);
    }

    /** With {@code --replace}, the old PIN stops working. */
    @Override
    protected boolean mayTakeRights() {
        return replace;
    }

    @Override
    protected ExitCode run() {
        Holder holder = user.holder();
        Optional<PinRequest> request = request(holder);
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            if (request.isPresent()) {
                hsm.admin()
                        .tokens()
                        .addRequestedUser(session.handle(), request.get().text(), replace);
            } else {
                try (SecretBytes first = invocation.pins().fresh(newPin, "PIN of " + holder.name(), "--new-pin")) {
                    hsm.admin().tokens().addUser(session.handle(), holder.name(), user.officer, first);
                }
            }
            if (replace) {
                invocation.remark(
                        "Credentials that were made with the old PIN keep working: see `ferrohsm client list --credentials`.");
                Remnants.mention(invocation, hsm);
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

    private Optional<PinRequest> request(Holder holder) {
        if (file == null) {
            if (replace) {
                throw new CliException(ExitCode.USAGE, "--replace needs --request");
            }
            return Optional.empty();
        }
        if (newPin != null) {
            throw new CliException(ExitCode.USAGE, "--request does not go with --new-pin");
        }
        PinRequest request = PinRequest.parse(TextFile.ascii(file));
        if (!request.holder().equals(holder)) {
            throw new CliException(ExitCode.USAGE, file + " is for " + request.holder() + ", not for " + holder);
        }
        return Optional.of(request);
    }
}
