// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.CertificateShelf;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChoice;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cert import}. */
@Command(name = "import", description = "stores certificates, each beside its key if the token has that key")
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
            description = "the name of a certificate whose key is elsewhere (default: its subject)")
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
        try (Hsm hsm = invocation.open()) {
            Session session = pin.login(invocation, hsm, choice.in(hsm));
            List<StoredKey> keys = new KeyChoice().all(session);
            CertificateShelf shelf = new CertificateShelf(session);
            List<String> said = new ArrayList<>();
            for (byte[] certificate : certificates) {
                Optional<StoredKey> key = keys.stream()
                        .filter(one -> CertificateShelf.isOf(certificate, one))
                        .findFirst();
                String subject =
                        X509Text.read(certificate).getSubjectX500Principal().getName();
                shelf.store(
                        certificate,
                        key.map(one -> HexFormat.of().parseHex(one.id())).orElse(new byte[0]),
                        key.map(StoredKey::label).orElse(label == null ? subject : label));
                said.add("Stored the certificate of " + subject
                        + key.map(one -> " with " + one.described()).orElse("") + ".");
            }
            invocation.output().statement(said, Map.of("certificates", certificates.size()));
        }
        return ExitCode.OK;
    }
}
