// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.SignedData;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.OutsideText;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.DistinguishedName;
import org.jspecify.annotations.Nullable;

/** X.509 certificates for people. */
public final class X509Text {
    private static final byte UNCOMPRESSED = 4;

    private X509Text() {}

    /**
     * The certificate in DER or PEM.
     *
     * @throws org.ferrohsm.core.fault.HsmException DATA_INVALID
     */
    public static X509Certificate read(byte[] encoded) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException e) {
            throw Fault.DATA_INVALID.because(
                    unusual(encoded).map(which -> "cannot use " + which).orElse("this is not an X.509 certificate"), e);
        }
    }

    /** The same for a certificate that Java programs need not read: its key may have a compressed point or explicit parameters. */
    public static X509Certificate readAny(byte[] encoded) {
        try {
            return read(encoded);
        } catch (HsmException refusal) {
            return lenient(encoded).orElseThrow(() -> refusal);
        }
    }

    private static Optional<X509Certificate> lenient(byte[] encoded) {
        try {
            return Optional.ofNullable((X509Certificate) CertificateFactory.getInstance("X.509", BouncyCastle.PROVIDER)
                    .generateCertificate(new ByteArrayInputStream(encoded)));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    public static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("the certificate cannot be encoded", e);
        }
    }

    /** Whether {@code issuer}'s key has signed the certificate. */
    public static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        try {
            try {
                certificate.verify(issuer.getPublicKey());
            } catch (GeneralSecurityException e) {
                // The JDK alone lacks some curves and the post-quantum algorithms.
                PublicKey key = lenient(encoded(issuer)).orElseThrow(() -> e).getPublicKey();
                lenient(encoded(certificate)).orElseThrow(() -> e).verify(key, BouncyCastle.PROVIDER);
            }
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    static String name(X500Name name) {
        return DistinguishedName.text(new X500Principal(Der.encode(name)));
    }

    /** The certificate in a list. */
    public static Map<String, Object> fields(X509Certificate certificate) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", DistinguishedName.text(certificate.getSubjectX500Principal()));
        fields.put("issuer", DistinguishedName.text(certificate.getIssuerX500Principal()));
        fields.put("notAfter", certificate.getNotAfter().toInstant().toString());
        return fields;
    }

    /** All that is worth reading. */
    public static Map<String, Object> allFields(X509Certificate certificate) {
        Map<String, Object> fields = fields(certificate);
        fields.put("notBefore", certificate.getNotBefore().toInstant().toString());
        fields.put("serialNumber", certificate.getSerialNumber().toString(16));
        fields.put("authority", certificate.getBasicConstraints() >= 0);
        try {
            fields.putAll(fields(
                    TBSCertificate.getInstance(certificate.getTBSCertificate()).getExtensions()));
        } catch (CertificateEncodingException | RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            fields.put("names", List.of("(cannot be read)"));
        }
        fields.put("signatureAlgorithm", certificate.getSigAlgName());
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            fields.put("sha256", HexFormat.of().formatHex(digest));
            fields.put(
                    "pem",
                    PemText.write("CERTIFICATE", certificate.getEncoded()).stripTrailing());
        } catch (NoSuchAlgorithmException | CertificateEncodingException e) {
            throw Fault.GENERAL_ERROR.because("a certificate could not be encoded", e);
        }
        return fields;
    }

    /** The names, the purposes, the revocation list's URLs and the path length, as far as there are any. */
    static Map<String, Object> fields(@Nullable Extensions extensions) {
        Map<String, Object> fields = new LinkedHashMap<>();
        GeneralNames names = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        if (names != null) {
            fields.put(
                    "names",
                    Stream.of(names.getNames())
                            .map(name -> new OutsideText(AlternativeNames.value(name)))
                            .toList());
        }
        ExtendedKeyUsage usage = ExtendedKeyUsage.fromExtensions(extensions);
        if (usage != null) {
            fields.put("purposes", Purpose.in(usage).stream().map(Purpose::name).toList());
        }
        List<String> lists = ListLocations.in(extensions);
        if (!lists.isEmpty()) {
            fields.put("crlUrls", lists.stream().map(OutsideText::new).toList());
        }
        BasicConstraints constraints = BasicConstraints.fromExtensions(extensions);
        if (constraints != null && constraints.getPathLenConstraint() != null) {
            fields.put("pathLength", constraints.getPathLenConstraint().longValue());
        }
        return fields;
    }

    /**
     * Says which certificate it is and what to do, if it is intact but Java cannot read its key. No token should have such a
     * certificate: SunPKCS11 would fail to open the whole token. Converting it would break its signature.
     */
    static Optional<String> unusual(byte[] der) {
        try {
            Certificate certificate = Certificate.getInstance(der);
            SubjectPublicKeyInfo key = certificate.getSubjectPublicKeyInfo();
            boolean explicit = key.getAlgorithm().getParameters() instanceof ASN1Sequence;
            if (!key.getAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)
                    || (!explicit && key.getPublicKeyData().getOctets()[0] == UNCOMPRESSED)) {
                return Optional.empty();
            }
            return Optional.of(
                    "the certificate of " + name(certificate.getSubject()) + ", which has "
                            + (explicit ? "explicit curve parameters" : "a compressed EC point")
                            + " and would lock Java's SunPKCS11 out of the token (have it issued again, from `ferrohsm cert request`)");
        } catch (RuntimeException e) {
            // Whoever reads it next reports the damage.
            return Optional.empty();
        }
    }

    /** Each certificate in DER data, which consists of certificates and PKCS#7 bundles. */
    static List<byte[]> split(byte[] der, String name) {
        List<byte[]> certificates = new ArrayList<>();
        try {
            for (byte[] value : Der.split(der, name)) {
                ASN1Sequence outer = ASN1Sequence.getInstance(value);
                if (outer.getObjectAt(0) instanceof ASN1ObjectIdentifier) {
                    ASN1Set bundle = SignedData.getInstance(
                                    ContentInfo.getInstance(outer).getContent())
                            .getCertificates();
                    for (ASN1Encodable each : bundle == null ? new DERSet() : bundle) {
                        certificates.add(Certificate.getInstance(each).getEncoded(ASN1Encoding.DL));
                    }
                } else {
                    Certificate.getInstance(outer);
                    certificates.add(value);
                }
            }
            return certificates;
        } catch (CliException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle reports malformed ASN.1 with many kinds of exception.
            throw Fault.DATA_INVALID.because(
                    name + " is not a valid certificate file; for PKCS#12 (.p12, .pfx), use `ferrohsm key import`", e);
        }
    }

    /** A warning if a certificate has expired, or is not valid yet. */
    public static Optional<String> warningOnDates(X509Certificate certificate, Instant now) {
        String start = "Warning: the certificate of "
                + PlainText.line(certificate.getSubjectX500Principal().getName());
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isAfter(until)) {
            return Optional.of(start + " expired at " + until + ", so peers refuse it: import a newer one.");
        }
        return now.isBefore(from)
                ? Optional.of(start + " is not valid before " + from + ", and peers refuse it until then.")
                : Optional.empty();
    }
}
