// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.nio.file.Path;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.OutputFile;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cert request}. */
@Command(name = "request", description = "writes a certificate request (PKCS#10) for a certificate authority")
public final class CertRequest extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    OwnerOptions owner = new OwnerOptions();

    @Mixin
    SigningOptions signing = new SigningOptions();

    @Option(names = "--out", paramLabel = "FILE", description = "a new file (default: standard output)")
    @Nullable
    Path out;

    CertRequest(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (out != null) {
            OutputFile.requireWritable(out);
        }
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            StoredKey signer = key.one(hsm, session).privateKey();
            byte[] request = signing.certificates(session, signer).request(owner.ofSigner(signer), owner.purposes());
            DataFiles.writePem(invocation, out, "CERTIFICATE REQUEST", request);
        }
        return ExitCode.OK;
    }
}
