// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.governance.content.TbsCertificate;
import org.ferrohsm.core.text.DistinguishedName;

/** Describes X.509 certificates to approvers. */
public final class CertificateWording {
    private static final int LONGEST = 1024;
    private static final List<String> USAGES = List.of(
            "digitalSignature",
            "nonRepudiation",
            "keyEncipherment",
            "dataEncipherment",
            "keyAgreement",
            "keyCertSign",
            "cRLSign",
            "encipherOnly",
            "decipherOnly");
    private static final Map<String, String> PURPOSES = Map.of(
            "1.3.6.1.5.5.7.3.1", "serverAuth",
            "1.3.6.1.5.5.7.3.2", "clientAuth",
            "1.3.6.1.5.5.7.3.3", "codeSigning",
            "1.3.6.1.5.5.7.3.4", "emailProtection",
            "1.3.6.1.5.5.7.3.8", "timeStamping",
            "1.3.6.1.5.5.7.3.9", "OCSPSigning");

    private CertificateWording() {}

    /** Describes a certificate by all the fields that verifiers usually rely on, and by its fingerprint. */
    public static String full(byte[] der) {
        return "the certificate " + parse(der).map(CertificateWording::content).orElse("that cannot be read")
                + ", with the SHA-256 " + KeyWording.fingerprint(der);
    }

    /** Describes a certificate by its subject and its fingerprint, which is enough to recognise it. */
    public static String brief(byte[] der) {
        return "the certificate "
                + parse(der)
                        .map(each ->
                                "of " + ShownText.quoted(DistinguishedName.text(each.getSubjectX500Principal())) + " ")
                        .orElse("")
                + "with the SHA-256 " + KeyWording.fingerprint(der);
    }

    /** Quotes a distinguished name. It is truncated only if it is far longer than any real name. */
    public static String name(X500Principal name) {
        return ShownText.quoted(DistinguishedName.text(name), LONGEST);
    }

    /**
     * Describes a certificate that is not yet signed. Returns empty unless the bytes are exactly one TBSCertificate.
     */
    public static Optional<String> unsigned(byte[] data) {
        return TbsCertificate.completed(data)
                .flatMap(CertificateWording::parse)
                .map(parsed -> "a certificate " + content(parsed) + ", for the public key with the SHA-256 "
                        + KeyWording.fingerprint(parsed.getPublicKey().getEncoded()));
    }

    /** Parses a certificate. Returns empty if the bytes are not one. */
    public static Optional<X509Certificate> parse(byte[] der) {
        try {
            return Optional.of((X509Certificate)
                    CertificateFactory.getInstance("X.509", "SUN").generateCertificate(new ByteArrayInputStream(der)));
        } catch (GeneralSecurityException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static String content(X509Certificate certificate) {
        List<String> parts = new ArrayList<>();
        parts.add("of " + (certificate.getBasicConstraints() >= 0 ? "the CA " : "")
                + name(certificate.getSubjectX500Principal()));
        parts.add("issued by " + name(certificate.getIssuerX500Principal()));
        parts.add("serial " + ShownText.cut(certificate.getSerialNumber().toString(16), LONGEST));
        parts.add("valid from " + certificate.getNotBefore().toInstant() + " until "
                + certificate.getNotAfter().toInstant());
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names != null) {
                parts.add("also named "
                        + KeyWording.some(names.stream()
                                .map(name -> name.get(1) instanceof String text
                                        ? ShownText.quoted(text, LONGEST)
                                        : "a name that is NOT SHOWN")
                                .toList()));
            }
            List<String> uses = uses(certificate);
            parts.add(uses.isEmpty() ? "for any use" : "for " + KeyWording.some(uses));
        } catch (CertificateParsingException e) {
            parts.add("with extensions that cannot be read");
        }
        return String.join(", ", parts);
    }

    private static List<String> uses(X509Certificate certificate) throws CertificateParsingException {
        boolean[] usages = certificate.getKeyUsage();
        List<String> uses = IntStream.range(0, usages == null ? 0 : Math.min(usages.length, USAGES.size()))
                .filter(bit -> usages[bit])
                .mapToObj(USAGES::get)
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> purposes = certificate.getExtendedKeyUsage();
        if (purposes != null) {
            purposes.forEach(purpose -> uses.add(PURPOSES.getOrDefault(purpose, purpose)));
        }
        return uses;
    }
}
