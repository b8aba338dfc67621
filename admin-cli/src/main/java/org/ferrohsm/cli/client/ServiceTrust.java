// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.http.DefaultTrust;

/** Finds the root with which a client verifies the service. OpenSSL, which most clients use, accepts no intermediate CA for that. */
final class ServiceTrust {
    private ServiceTrust() {}

    /** It is in the service's {@code tls.crt}, in {@code ca.crt} beside that, or among the public CAs. */
    static X509Certificate root(Path serviceFolder) {
        Path file = serviceFolder.resolve("tls.crt");
        if (!Files.exists(file)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the client needs the service's certificate, but there is no " + file
                            + ": start `ferrohsm serve --listen-kmip HOST:PORT` first, which makes one, or name its CA with --ca");
        }
        List<X509Certificate> chain = certificates(file);
        Path beside = serviceFolder.resolve("ca.crt");
        return rootOf(chain, chain.stream())
                .or(() -> Files.exists(beside) ? rootOf(chain, certificates(beside).stream()) : Optional.empty())
                .or(() -> rootOf(chain, DefaultTrust.roots().stream()))
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "cannot find the root CA of " + file + ": name its certificate with --ca"));
    }

    private static Optional<X509Certificate> rootOf(List<X509Certificate> chain, Stream<X509Certificate> candidates) {
        return candidates
                .filter(root -> issued(root, root) && chain.stream().anyMatch(each -> issued(root, each)))
                .findFirst();
    }

    private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
        return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
                && X509Text.hasSigned(issuer, certificate);
    }

    /** There is at least one. */
    static List<X509Certificate> certificates(Path file) {
        List<byte[]> found = PemText.certificates(TextFile.bytes(file), file.toString());
        if (found.isEmpty()) {
            throw new CliException(ExitCode.INVALID, file + " has no certificate");
        }
        return found.stream().map(X509Text::read).toList();
    }
}
