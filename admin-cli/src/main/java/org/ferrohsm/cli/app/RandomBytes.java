// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.util.Base64;
import java.util.HexFormat;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code random}. */
@Command(name = "random", description = "prints random bytes from the token")
public final class RandomBytes extends Verb {
    private static final int PART = 1 << 16;

    /** How the bytes are written. */
    enum Form {
        hex,
        base64,
        raw
    }

    @Mixin
    TokenOption choice = new TokenOption();

    @Parameters(paramLabel = "BYTES", defaultValue = "32", description = "how many bytes (default: 32)")
    long length = 32;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "hex",
            description = "hex (default), base64, or raw, which has no limit on BYTES")
    Form form = Form.hex;

    RandomBytes(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (length < 1 || (form != Form.raw && length > PART)) {
            throw new CliException(
                    ExitCode.USAGE, "BYTES must be from 1 to " + PART + "; only --format raw has no limit");
        }
        try (Hsm hsm = invocation.open()) {
            Session session = hsm.session(choice.in(hsm));
            if (form == Form.raw) {
                new DataFiles().write(invocation, out -> {
                    for (long left = length; left > 0; left -= PART) {
                        out.write(session.random((int) Math.min(left, PART)));
                    }
                });
                return ExitCode.OK;
            }
            byte[] bytes = session.random((int) length);
            invocation
                    .out()
                    .println(
                            form == Form.hex
                                    ? HexFormat.of().formatHex(bytes)
                                    : Base64.getEncoder().encodeToString(bytes));
        }
        return ExitCode.OK;
    }
}
