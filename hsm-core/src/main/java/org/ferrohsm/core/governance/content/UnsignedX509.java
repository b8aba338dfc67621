// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.content;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.text.DistinguishedName;
import org.ferrohsm.core.text.Printable;

/**
 * The to-be-signed part of a certificate, a revocation list (RFC 5280) or a certificate request (RFC 2986).
 *
 * @param effect what signing it does, in words
 * @param isOwn whether it is a certificate or a request for the signing key itself
 */
public record UnsignedX509(String effect, boolean isOwn) {
    private static final int LONGEST_NAMES = 600;

    /**
     * Parses {@code data}, and returns empty unless all of it is such a structure. {@code signer} is the
     * SubjectPublicKeyInfo of the signing key. A certificate request is recognised only if it is for that key.
     */
    public static Optional<UnsignedX509> read(byte[] data, byte[] signer) {
        List<Element> fields = Element.at(data, 0)
                .filter(whole -> whole.tag() == Element.SEQUENCE && whole.end() == data.length)
                .map(whole -> whole.children(data, 7))
                .orElse(List.of());
        int first = (int) fields.stream()
                .takeWhile(field -> field.tag() != Element.SEQUENCE)
                .count();
        if (fields.size() < first + 3) {
            return Optional.empty();
        }
        try {
            int third = fields.get(first + 2).tag();
            if (third == Element.FIRST_OPTION) {
                return first == 1 && Arrays.equals(fields.get(2).in(data), signer)
                        ? Optional.of(new UnsignedX509(
                                "request a certificate for "
                                        + quoted(new X500Principal(fields.get(1).in(data))),
                                true))
                        : Optional.empty();
            }
            if (!resembles(data, data.length)) {
                return Optional.empty();
            }
            InputStream signed = withEmptySignature(data, fields.get(first).in(data));
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            return Optional.of(
                    third == Element.SEQUENCE
                            ? of((X509Certificate) factory.generateCertificate(signed), signer)
                            : of((X509CRL) factory.generateCRL(signed)));
        } catch (GeneralSecurityException | RuntimeException e) {
            // Providers report malformed ASN.1 with many kinds of exception.
            return Optional.empty();
        }
    }

    /** Wraps the data with a dummy signature, because Java parses only signed certificates and revocation lists. */
    private static InputStream withEmptySignature(byte[] data, byte[] algorithm) {
        byte[] signature = {0x03, 0x02, 0x00, 0x00};
        int length = data.length + algorithm.length + signature.length;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Element.SEQUENCE);
        int width = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / Byte.SIZE;
        if (length >= 0x80) {
            out.write(0x80 + width);
        }
        for (int left = width - 1; left >= 0; left--) {
            out.write(length >>> (Byte.SIZE * left));
        }
        Stream.of(data, algorithm, signature).forEach(out::writeBytes);
        return new ByteArrayInputStream(out.toByteArray());
    }

    private static UnsignedX509 of(X509Certificate certificate, byte[] signer) throws GeneralSecurityException {
        List<String> names = Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .map(name -> name.get(1) instanceof String text ? quoted(text) : "another name")
                .toList();
        boolean isOwn = Arrays.equals(certificate.getPublicKey().getEncoded(), signer);
        return new UnsignedX509(
                "issue a " + (certificate.getBasicConstraints() < 0 ? "" : "CA ") + "certificate for "
                        + quoted(certificate.getSubjectX500Principal())
                        + (names.isEmpty() ? "" : " (" + ShownText.cut(String.join(", ", names), LONGEST_NAMES) + ")"),
                isOwn);
    }

    private static UnsignedX509 of(X509CRL list) {
        Set<?> entries = list.getRevokedCertificates();
        int count = entries == null ? 0 : entries.size();
        return new UnsignedX509(
                "issue a revocation list with " + count + (count == 1 ? " entry" : " entries")
                        + ", which the token has not built",
                false);
    }

    /**
     * Whether a verifier could accept a file as a certificate or a revocation list once it is signed. In doubt the
     * answer is yes, because verifiers accept more than {@link #read} does, and OpenPGP appends bytes to the data that
     * it signs.
     *
     * @param start the first bytes of the file, whose whole size is {@code length}
     */
    static boolean resembles(byte[] start, long length) {
        Optional<Element> whole =
                Element.at(start, 0).filter(each -> each.tag() == Element.SEQUENCE && each.end() >= length);
        if (whole.isEmpty()) {
            return false;
        }
        if (start[0] != Element.SEQUENCE) {
            return true;
        }
        int sequences = 0;
        for (Element field : whole.get().children(start, 5)) {
            int tag = field.tag();
            if (sequences == 2) {
                return tag == Element.SEQUENCE || tag == Element.UTC_TIME || tag == Element.GENERALIZED_TIME;
            }
            if (tag == Element.SEQUENCE) {
                sequences++;
            } else if (sequences > 0 || (tag != Element.FIRST_OPTION && tag != Element.INTEGER)) {
                return false;
            }
            if (field.end() == Element.UNKNOWN || (length > start.length && field.end() > start.length - 256)) {
                return true;
            }
        }
        return false;
    }

    private static String quoted(X500Principal name) {
        return quoted(DistinguishedName.text(name));
    }

    private static String quoted(String text) {
        return ShownText.quoted(Printable.line(text));
    }
}
