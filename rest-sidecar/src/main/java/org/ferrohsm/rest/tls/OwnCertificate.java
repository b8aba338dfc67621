// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.ferrohsm.core.text.PemBlock;
import org.ferrohsm.platform.Durable;

/** Issues and renews {@code tls.crt} from the {@link ServiceCa} in {@code ca.crt} and {@code ca.key}. It touches no other certificate. */
final class OwnCertificate {
    private static final Duration RENEWAL = Duration.ofDays(120);

    private final Path certificateFile;
    private final Path keyFile;
    private final Path caFile;
    private final Path caKeyFile;

    OwnCertificate(Path certificateFile, Path keyFile) {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.caFile = certificateFile.resolveSibling("ca.crt");
        this.caKeyFile = certificateFile.resolveSibling("ca.key");
    }

    /** Uses the CA that has been put back from the safe, or else makes one. */
    void create(String host, Instant now) throws GeneralSecurityException, IOException {
        ServiceCa ca = Files.exists(caFile) ? load().orElse(null) : null;
        if (ca == null) {
            ca = ServiceCa.create(now);
            // Files of those names may be the operator's. This CA is then forgotten, and its certificate not renewed.
            if (Files.notExists(caFile) && Files.notExists(caKeyFile)) {
                publishPair(caFile, ca.pem(), caKeyFile, ca.key());
            }
        }
        KeyPair pair = ServiceCa.newPair();
        Set<GeneralName> names = Stream.of(host, "localhost", "127.0.0.1", "::1")
                .map(ServiceCa::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        publishPair(certificateFile, ca.issue(pair.getPublic(), names, now), keyFile, pair.getPrivate());
    }

    /** Finishes a {@link #create} that has ended between a key and its certificate. */
    void recover() throws GeneralSecurityException, IOException {
        recover(caFile, caKeyFile);
        recover(certificateFile, keyFile);
    }

    private static void recover(Path file, Path keyFile) throws GeneralSecurityException, IOException {
        if (Files.notExists(file) && Files.exists(keyFile) && Files.exists(draftOf(file))) {
            // This fails if somebody has put another key there since.
            PemKeys.read(keyFile, first(draftOf(file)).getPublicKey());
            publishDraft(file);
        }
    }

    /**
     * Renews a certificate that ends soon, has not begun, or lacks the host. The key stays the same, so only one file changes. So do
     * its names, for the clients and other services that use them.
     */
    void renewIfDue(X509Certificate present, String host, Instant now) throws GeneralSecurityException, IOException {
        if (!ServiceCa.isIssuerOf(present)) {
            return;
        }
        Set<GeneralName> names = new LinkedHashSet<>(List.of(GeneralNames.fromExtensions(
                        TBSCertificate.getInstance(present.getTBSCertificate()).getExtensions(),
                        Extension.subjectAlternativeName)
                .getNames()));
        boolean lacksHost = names.add(ServiceCa.name(host));
        if (lacksHost
                || now.isBefore(present.getNotBefore().toInstant())
                || now.plus(RENEWAL).isAfter(present.getNotAfter().toInstant())) {
            ServiceCa ca = (Files.exists(caFile) ? load() : Optional.<ServiceCa>empty())
                    .filter(found ->
                            found.certificate().getSubjectX500Principal().equals(present.getIssuerX500Principal()))
                    .orElseThrow(() -> new IOException(caFile + " is not the CA that has issued it"));
            publish(certificateFile, ca.issue(present.getPublicKey(), names, now));
        }
    }

    /** Empty if the CA is the operator's. */
    private Optional<ServiceCa> load() throws GeneralSecurityException, IOException {
        X509Certificate ca = first(caFile);
        return ServiceCa.isIssuerOf(ca)
                ? Optional.of(new ServiceCa(ca, PemKeys.read(caKeyFile, ca.getPublicKey())))
                : Optional.empty();
    }

    private static X509Certificate first(Path file) throws GeneralSecurityException, IOException {
        return PemBlock.certificates(Files.readAllBytes(file)).get(0);
    }

    /** The certificate is on the disk before its key, under a name that no client is given. So a crash never leaves the key alone. */
    private static void publishPair(Path file, String certificates, Path keyFile, PrivateKey key) throws IOException {
        publish(draftOf(file), certificates);
        ServerCertificate.writePrivately(keyFile, Pem.write("PRIVATE KEY", key.getEncoded()));
        publishDraft(file);
    }

    private static Path draftOf(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    private static void publishDraft(Path file) throws IOException {
        Durable.move(draftOf(file), file);
        Durable.sync(file);
    }

    private static void publish(Path file, String text) throws IOException {
        Durable.replace(file, text.getBytes(UTF_8));
    }
}
