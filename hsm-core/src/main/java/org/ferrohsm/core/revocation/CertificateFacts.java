// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.revocation;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.core.text.DistinguishedName;
import org.jspecify.annotations.Nullable;

/**
 * What revocation needs of a certificate.
 *
 * @param owner the subject in words, or else the alternative names
 * @param keyIdentifier as verifiers match it; empty if there is none
 * @param namesList whether it has the URL of a revocation list
 * @param listIssuer that of the list in which verifiers look for it
 */
record CertificateFacts(
        BigInteger serial,
        X500Name subject,
        String owner,
        X500Principal issuer,
        long notAfter,
        boolean isAuthority,
        boolean signsLists,
        boolean namesList,
        byte[] publicKey,
        byte[] keyIdentifier,
        ListIssuer listIssuer) {
    static CertificateFacts read(byte[] der) {
        return X509.read(der, "the certificate", bytes -> of(Certificate.getInstance(bytes)));
    }

    private static CertificateFacts of(Certificate certificate) {
        Extensions extensions = certificate.getTBSCertificate().getExtensions();
        BasicConstraints constraints = BasicConstraints.fromExtensions(extensions);
        KeyUsage usage = KeyUsage.fromExtensions(extensions);
        SubjectKeyIdentifier identifier = SubjectKeyIdentifier.fromExtensions(extensions);
        // Roots of version 1 have no extensions.
        boolean isAuthority = constraints == null
                ? certificate.getVersionNumber() == 1 && certificate.getIssuer().equals(certificate.getSubject())
                : constraints.isCA();
        String subject = DistinguishedName.text(X509.principal(certificate.getSubject()));
        return new CertificateFacts(
                X509.serial(certificate.getSerialNumber()),
                certificate.getSubject(),
                AuditText.bounded(subject.isEmpty() ? names(extensions) : subject),
                X509.principal(certificate.getIssuer()),
                X509.millis(certificate.getEndDate()),
                isAuthority,
                isAuthority && (usage == null || usage.hasUsages(KeyUsage.cRLSign)),
                Extensions.getExtension(extensions, Extension.cRLDistributionPoints) != null,
                X509.encode(certificate.getSubjectPublicKeyInfo()),
                identifier == null ? new byte[0] : identifier.getKeyIdentifier(),
                ListIssuer.of(certificate.getIssuer(), extensions));
    }

    private static String names(@Nullable Extensions extensions) {
        return Stream.ofNullable(GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName))
                .flatMap(names -> Stream.of(names.getNames()))
                .flatMap(name ->
                        name.getName() instanceof ASN1String text ? Stream.of(text.getString()) : Stream.empty())
                .collect(Collectors.joining(", "));
    }

    /** Whether it is this key's own, self-signed certificate. */
    boolean isRootOf(CaKey ca) {
        return Arrays.equals(publicKey, ca.publicKey()) && issuer.equals(name());
    }

    X500Principal name() {
        return X509.principal(subject);
    }
}
