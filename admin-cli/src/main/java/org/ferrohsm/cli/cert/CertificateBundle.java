// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.core.fault.Fault;

/** The certificates of a file, each once, and who issued which. */
final class CertificateBundle {
    private static final int LONGEST_CHAIN = 10;

    private final List<X509Certificate> certificates;
    private final Map<X509Certificate, X509Certificate> issuers = new HashMap<>();

    CertificateBundle(List<byte[]> encoded) {
        certificates = encoded.stream().map(X509Text::read).distinct().toList();
        Map<X500Principal, List<X509Certificate>> bySubject =
                certificates.stream().collect(Collectors.groupingBy(X509Certificate::getSubjectX500Principal));
        for (X509Certificate certificate : certificates) {
            if (!certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal())) {
                bySubject.getOrDefault(certificate.getIssuerX500Principal(), List.of()).stream()
                        .filter(candidate -> hasSigned(candidate, certificate))
                        .findFirst()
                        .ifPresent(issuer -> issuers.put(certificate, issuer));
            }
        }
    }

    /** In the file's order. */
    List<X509Certificate> certificates() {
        return certificates;
    }

    boolean isIssuer(X509Certificate certificate) {
        return issuers.containsValue(certificate);
    }

    /** A certificate and its issuers in the file, in DER. */
    List<byte[]> chain(X509Certificate certificate) {
        return Stream.iterate(certificate, Objects::nonNull, issuers::get)
                .limit(LONGEST_CHAIN)
                .distinct()
                .map(CertificateBundle::encoded)
                .toList();
    }

    static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
