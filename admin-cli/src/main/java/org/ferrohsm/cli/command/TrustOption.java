// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.http.Authorities;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that says whose certificates the HTTP service can have. */
public final class TrustOption {
    private static final String VARIABLE = "FERROHSM_CA_FILE";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description =
                    "the service's CA or its own certificate, if Java does not trust it (default: " + VARIABLE + ")")
    @Nullable
    Path file;

    public boolean isGiven() {
        return file != null;
    }

    /** A client for the service at an address or behind a link. It has not sent anything yet. */
    public ServiceClient connect(String url, Invocation invocation) {
        SSLContext tls = Optional.ofNullable(file)
                .or(() -> Optional.ofNullable(invocation.environment().get(VARIABLE))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of))
                .map(TrustOption::trusting)
                .orElse(null);
        return new ServiceClient(url, tls, invocation.settings().proxies());
    }

    private static SSLContext trusting(Path file) {
        String pem = PemText.certificates(TextFile.bytes(file), file.toString()).stream()
                .map(certificate -> PemText.write("CERTIFICATE", certificate))
                .collect(Collectors.joining());
        try {
            return Authorities.trusting(pem);
        } catch (GeneralSecurityException | IOException e) {
            throw new CliException(ExitCode.INVALID, file + " has no certificate that can be read: " + e.getMessage());
        }
    }
}
