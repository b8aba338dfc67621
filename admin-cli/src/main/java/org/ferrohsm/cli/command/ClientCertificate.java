// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.core.admin.ClientOperations.NewCredential;
import org.ferrohsm.core.boot.ConfigKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code client certificate}. */
@Command(
        name = "certificate",
        description = {
            "lets a client authenticate with a TLS certificate",
            "Writes a credential file that only the service should be able to read."
        })
public final class ClientCertificate extends CredentialVerb {
    @Option(
            names = "--ca",
            required = true,
            paramLabel = "FILE",
            description = "the certificate of the CA that issues the client's")
    Path ca = Path.of("");

    @Option(
            names = "--san",
            required = true,
            paramLabel = "NAME",
            description = "the exact name in the client's certificate: dns:HOST, uri:URI or email:ADDRESS")
    String san = "";

    @Option(names = "--account", paramLabel = "USER", description = "the user that the service runs as (default: you)")
    String account = System.getProperty("user.name");

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            description = "how long the credential is valid, at most 366 (default: 366)")
    long days = 366;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "where to write the file (default: clients/ in serve.folder)")
    @Nullable
    Path out;

    ClientCertificate(Invocation invocation) {
        super(invocation);
    }

    @Override
    ExitCode run() {
        if (!san.matches("(dns|uri|email):[!-~]+")) {
            throw new CliException(ExitCode.USAGE, "--san must be dns:HOST, uri:URI or email:ADDRESS");
        }
        String authority =
                PemText.write("CERTIFICATE", PemText.content(TextFile.bytes(ca), ca.toString(), "CERTIFICATE"));
        Path folder = folder();
        try (Hsm hsm = invocation.open()) {
            NewCredential made = hsm.admin()
                    .clients()
                    .createCredential(login(hsm), client, true, days, Optional.of(Account.of(account)));
            Path file = folder.resolve(client + ".credential");
            NewFile.write(
                    file,
                    true,
                    text -> text.write(
                            "ferrohsm-certificate-credential 1 " + san + "\n" + made.secret() + "\n" + authority));
            String expires = Table.time(made.info().expires());
            invocation
                    .output()
                    .statement(
                            "Wrote " + file + ", valid until " + expires
                                    + ". The service accepts certificates at serve.listen-mtls.",
                            Map.of("id", made.info().id(), "expires", expires, "file", file.toString()));
        }
        return ExitCode.OK;
    }

    /** Checked first, so that no approval is spent on a credential that cannot be saved. */
    private Path folder() {
        Path folder = out != null ? out : Path.of(invocation.config().value(ConfigKey.SERVE_FOLDER), "clients");
        if (Files.exists(folder.resolve(client + ".credential"))) {
            throw new CliException(
                    ExitCode.USAGE,
                    folder + " already has a credential for " + client
                            + ": write the new one to another folder with --out, then move it over the old one");
        }
        try {
            return Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot create " + folder + ": name another folder with --out");
        }
    }
}
