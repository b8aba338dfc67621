// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.FindingOperations.ServicePart;
import org.ferrohsm.core.text.PemBlock;

/** The deadlines of the certificates in a service's folder. */
public final class ServiceFiles {
    private static final int LONGEST_FILE = 1 << 20;

    private ServiceFiles() {}

    /**
     * Those of a TLS chain, and of its root. A chain seldom has that, so it is looked for in the folder's other certificate files,
     * and among the CAs that Java trusts.
     */
    public static List<ServiceDeadline> ofChain(List<X509Certificate> chain, Path folder) {
        List<ServiceDeadline> all = new ArrayList<>();
        all.add(of(ServicePart.CERTIFICATE, chain.get(0)));
        X509Certificate last = chain.get(chain.size() - 1);
        Optional<X509Certificate> root = hasSigned(last, last)
                ? Optional.empty()
                : issuerOf(last, certificatesIn(folder)).or(() -> issuerOf(last, trustedByJava()));
        Stream.concat(chain.stream().skip(1), root.stream()).forEach(each -> all.add(of(ServicePart.ISSUER, each)));
        return all;
    }

    public static ServiceDeadline of(ServicePart part, X509Certificate certificate) {
        return new ServiceDeadline(
                part,
                certificate.getSubjectX500Principal().getName(),
                certificate.getNotBefore().toInstant().toEpochMilli(),
                certificate.getNotAfter().toInstant().toEpochMilli());
    }

    /** Empty for a file that cannot be read, or has none. */
    public static List<X509Certificate> read(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= LONGEST_FILE
                    ? PemBlock.certificates(Files.readAllBytes(file))
                    : List.of();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /** A root can be issued again with the same key, and then the later one counts. */
    private static Optional<X509Certificate> issuerOf(X509Certificate certificate, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(each -> hasSigned(each, certificate))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static List<X509Certificate> certificatesIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().matches(".*\\.(crt|pem)"))
                    .flatMap(file -> read(file).stream())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static List<X509Certificate> trustedByJava() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            return List.of();
        }
    }
}
