// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.DataSigner;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cko;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key verify}. */
@Command(name = "verify", description = "verifies a signature; public keys need no PIN")
public final class KeyVerify extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(names = "--in", paramLabel = "FILE", description = "the data (default: standard input)")
    @Nullable
    Path data;

    @Option(names = "--signature", paramLabel = "FILE", required = true, description = "the signature")
    Path signature = Path.of("");

    KeyVerify(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        byte[] signed = TextFile.bytes(signature);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.loginFor(key, invocation, hsm, choice.in(hsm));
            StoredKey verifier = key.half(session, Cko.CKO_PUBLIC_KEY, Cko.CKO_SECRET_KEY);
            DataSigner signer = new DataSigner(session, verifier, signing.of(verifier));
            DataFiles.read(data, in -> {
                signer.verify(in, signed);
                return true;
            });
            invocation
                    .output()
                    .statement(
                            "The signature is valid: signed by " + verifier.described() + ".", Map.of("valid", true));
        }
        return ExitCode.OK;
    }
}
