// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinRequest;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code user request}. */
@Command(
        name = "request",
        description = {
            "makes your first PIN, and a file with which the SO enrols it without learning it",
            "Needs no store: run it on your own machine, also if your PIN is forgotten or locked."
        })
public final class UserRequest extends Verb {
    @Mixin
    UserOption user = new UserOption();

    @Option(names = "--out", paramLabel = "FILE", description = "a new file for the SO (default: NAME.pin-request)")
    @Nullable
    Path out;

    UserRequest(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Holder holder = user.holder();
        String pin = PinRequest.newPin(new Engines().random());
        PinRequest request = PinRequest.of(holder, pin);
        Path file = out != null ? out : Path.of(holder.name() + ".pin-request");
        OutputFile.write(file, true, writer -> writer.write(request.text()));
        String so = user.officer ? " --so" : "";
        invocation
                .output()
                .statement(
                        List.of(
                                "Your first PIN is " + holder.name() + ":" + pin + ". Keep it to yourself.",
                                "Give " + file + " to the SO, for `ferrohsm user add " + holder.name() + so
                                        + " --request FILE`.",
                                "Read this fingerprint to the approvers: " + request.fingerprint() + ".",
                                "Once it is enrolled, choose a PIN of your own with `ferrohsm token set-pin" + so
                                        + "`."),
                        Map.of(
                                "user", holder.name(),
                                "role", holder.role().name(),
                                "pin", holder.name() + ":" + pin,
                                "file", file.toString(),
                                "fingerprint", request.fingerprint()));
        return ExitCode.OK;
    }
}
