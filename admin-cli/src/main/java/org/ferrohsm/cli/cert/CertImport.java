// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.client.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cert import}. */
@Command(
        name = "import",
        description = "stores certificates, and replaces the certificate of each key that they are for")
public final class CertImport extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Parameters(paramLabel = "FILE", description = "certificates in PEM, DER or PKCS#7")
    Path file = Path.of("");

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description =
                    "the name of a certificate whose key is elsewhere (default: its subject), or the key that it is for")
    @Nullable
    String label;

    CertImport(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        List<byte[]> certificates = PemText.certificates(TextFile.bytes(file), file.toString());
        if (certificates.isEmpty()) {
            throw new CliException(ExitCode.INVALID, file + " has no certificate");
        }
        CertificateBundle bundle = new CertificateBundle(certificates);
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            CertificateImport work = new CertificateImport(invocation, hsm, session, bundle);
            work.plan(label);
            List<String> statements = work.apply();
            invocation
                    .output()
                    .statement(statements, Map.of("certificates", certificates.size(), "stored", work.stored()));
        }
        return ExitCode.OK;
    }
}
