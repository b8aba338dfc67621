// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;

/** Finds a key's chain among certificates in DER. Files have them in any order, and often with the ones that they replace. */
public final class CertificateChains {
    /** Oldest first. */
    public static final Comparator<X509Certificate> BY_AGE =
            Comparator.comparing(X509Certificate::getNotBefore).thenComparing(X509Certificate::getNotAfter);

    private record Parsed(byte[] der, X509Certificate certificate) {
        ByteBuffer key() {
            return ByteBuffer.wrap(certificate.getPublicKey().getEncoded());
        }
    }

    private final Map<ByteBuffer, List<Parsed>> byKey = new HashMap<>();
    private final Map<X500Principal, List<Parsed>> bySubject = new HashMap<>();

    /** Fails if one of the certificates cannot be read. */
    public CertificateChains(List<byte[]> certificates) {
        for (byte[] der : certificates) {
            Parsed parsed = new Parsed(der, X509Text.read(der));
            byKey.computeIfAbsent(parsed.key(), key -> new ArrayList<>()).add(parsed);
            bySubject
                    .computeIfAbsent(parsed.certificate.getSubjectX500Principal(), name -> new ArrayList<>())
                    .add(parsed);
        }
    }

    /** The key's newest certificate, followed by its issuers. Empty if none is for this key. */
    public List<byte[]> of(byte[] publicKeyInfo) {
        List<byte[]> chain = new ArrayList<>();
        Set<ByteBuffer> keys = new HashSet<>();
        Optional<Parsed> next = newest(byKey.getOrDefault(ByteBuffer.wrap(publicKeyInfo), List.of()).stream());
        while (next.isPresent()) {
            X509Certificate last = next.get().certificate;
            chain.add(next.get().der);
            keys.add(next.get().key());
            if (last.getIssuerX500Principal().equals(last.getSubjectX500Principal()) && issues(last, last)) {
                break;
            }
            next = newest(bySubject.getOrDefault(last.getIssuerX500Principal(), List.of()).stream()
                    .filter(each -> !keys.contains(each.key()) && issues(each.certificate, last)));
        }
        return chain;
    }

    private static Optional<Parsed> newest(Stream<Parsed> certificates) {
        return certificates.max(Comparator.comparing(Parsed::certificate, BY_AGE));
    }

    /** A CA keeps its name when it gets a new key, so the key identifiers are compared too where there are any. */
    private static boolean issues(X509Certificate issuer, X509Certificate certificate) {
        byte[] own = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        byte[] named = certificate.getExtensionValue(Extension.authorityKeyIdentifier.getId());
        if (own == null || named == null) {
            return true;
        }
        try {
            byte[] wanted = AuthorityKeyIdentifier.getInstance(octets(named)).getKeyIdentifierOctets();
            return wanted == null || Arrays.equals(wanted, octets(octets(own)));
        } catch (IllegalArgumentException | IllegalStateException e) {
            return true;
        }
    }

    private static byte[] octets(byte[] der) {
        return ASN1OctetString.getInstance(der).getOctets();
    }
}
