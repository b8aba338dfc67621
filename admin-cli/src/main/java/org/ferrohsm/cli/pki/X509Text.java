// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.OutsideText;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** X.509 certificates for people. */
public final class X509Text {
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
            throw unreadable("this is not an X.509 certificate", e);
        }
    }

    /** The certificate in a list. */
    public static Map<String, Object> fields(X509Certificate certificate) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", certificate.getSubjectX500Principal().getName());
        fields.put("issuer", certificate.getIssuerX500Principal().getName());
        fields.put("notAfter", certificate.getNotAfter().toInstant().toString());
        return fields;
    }

    /** All that is worth reading. */
    public static Map<String, Object> allFields(X509Certificate certificate) {
        Map<String, Object> fields = fields(certificate);
        fields.put("notBefore", certificate.getNotBefore().toInstant().toString());
        fields.put("serialNumber", certificate.getSerialNumber().toString(16));
        fields.put("authority", certificate.getBasicConstraints() >= 0);
        List<Object> names = names(certificate);
        if (!names.isEmpty()) {
            fields.put("names", names);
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

    private static List<Object> names(X509Certificate certificate) {
        List<Object> names = new ArrayList<>();
        try {
            Collection<List<?>> given = certificate.getSubjectAlternativeNames();
            if (given != null) {
                given.forEach(name -> names.add(new OutsideText(String.valueOf(name.get(1)))));
            }
        } catch (CertificateException e) {
            names.add("(cannot be read)");
        }
        return names;
    }

    /** Each certificate in DER data, which consists of certificates and PKCS#7 bundles. */
    static List<byte[]> split(byte[] der, String name) {
        try {
            List<byte[]> certificates = new ArrayList<>();
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] value : Der.split(der, name)) {
                for (Certificate one : factory.generateCertificates(new ByteArrayInputStream(value))) {
                    certificates.add(one.getEncoded());
                }
            }
            return certificates;
        } catch (CertificateException e) {
            throw unreadable(
                    name + " is not a valid certificate file; for PKCS#12 (.p12, .pfx), use `ferrohsm key import`", e);
        }
    }

    /** The JDK also rejects valid certificates for the encoding of their EC key, and only its message tells. */
    private static HsmException unreadable(String otherwise, CertificateException cause) {
        String said = Stream.<Throwable>iterate(cause, Objects::nonNull, Throwable::getCause)
                .map(Throwable::toString)
                .collect(Collectors.joining());
        if (said.contains("uncompressed point")) {
            return Fault.DATA_INVALID.because(
                    "a certificate has a compressed EC point, which Java cannot read: convert its key with `openssl ec -conv_form uncompressed`, and have it issued again",
                    cause);
        }
        if (said.contains("named ECParameters")) {
            return Fault.DATA_INVALID.because(
                    "a certificate has explicit curve parameters, which Java cannot read: convert its key with `openssl ec -param_enc named_curve`, and have it issued again",
                    cause);
        }
        return Fault.DATA_INVALID.because(otherwise, cause);
    }
}
