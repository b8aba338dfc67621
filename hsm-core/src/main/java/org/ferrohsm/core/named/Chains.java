// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.CertificateWording;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.HostJce;

/**
 * Builds certificate chains from stored certificates. Issuers are separate objects that all keys share, so a key's
 * certificate records, in CKA_FERROHSM_ISSUERS, which issuers were stored with it.
 */
public final class Chains {
    /** CKA_FERROHSM_ISSUERS: the SHA-256 digests of a certificate's issuers, nearest first. */
    static final long ISSUERS = Cka.CKA_VENDOR_DEFINED | 0x46484d0bL;

    static final int LONGEST = 16;

    private static final int DIGEST_BYTES = 32;

    private final Rows rows;

    public Chains(TokenAccess access) {
        this(new Rows(access));
    }

    Chains(Rows rows) {
        this.rows = rows;
    }

    /** Returns the certificate followed by its issuers, each in DER. */
    public List<byte[]> of(HsmObject certificate) {
        List<byte[]> chain = new ArrayList<>();
        Optional<HsmObject> next = Optional.of(certificate);
        while (next.isPresent() && chain.size() < LONGEST && !contains(chain, value(next.get()))) {
            chain.add(value(next.get()));
            next = parse(next.get()).flatMap(last -> issuer(certificate, last, chain.size() - 1));
        }
        return chain;
    }

    private Optional<HsmObject> issuer(HsmObject leaf, X509Certificate last, int step) {
        List<byte[]> recorded = recorded(leaf);
        boolean isRoot = hasSigned(last, last);
        if (isRoot && step >= recorded.size()) {
            // Stop at a root without searching, because thousands of self-signed certificates may have the same
            // subject.
            return Optional.empty();
        }
        List<HsmObject> candidates = withSubject(last.getIssuerX500Principal().getEncoded());
        Optional<HsmObject> exact = candidates.stream()
                .filter(each -> step < recorded.size() && Arrays.equals(recorded.get(step), digest(value(each))))
                .findFirst();
        if (exact.isPresent() || isRoot) {
            return exact;
        }
        List<HsmObject> signers = candidates.stream()
                .filter(each ->
                        parse(each).filter(issuer -> hasSigned(issuer, last)).isPresent())
                .toList();
        // Prefer an issuer with a label, which an operator has stored. Any client can add issuers without a label.
        Optional<HsmObject> labelled = signers.stream()
                .filter(each -> !Version.labelOf(each).isEmpty())
                .reduce((older, newer) -> newer);
        return labelled.isPresent() || leaf.attributes().contains(ISSUERS) ? labelled : storedWith(leaf, signers);
    }

    /**
     * Chooses the issuer for a certificate that has no CKA_FERROHSM_ISSUERS: the last signer that was stored before the
     * certificate, or else the first that was stored after it.
     */
    private static Optional<HsmObject> storedWith(HsmObject leaf, List<HsmObject> signers) {
        long time = Identities.created(leaf.id()).orElse(0L);
        return signers.stream()
                .reduce((older, newer) ->
                        Identities.created(newer.id()).orElse(Long.MAX_VALUE) <= time ? newer : older);
    }

    /**
     * Returns the stored certificates with this subject, including those whose labels a remote client may not see.
     * Issuers are shared, so such a client must get the issuers of its certificates whatever their labels are.
     */
    private List<HsmObject> withSubject(byte[] subject) {
        return rows.findAll(havingSubject(subject).build());
    }

    private static Template.Builder havingSubject(byte[] subject) {
        return Template.builder().put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE).put(Cka.CKA_SUBJECT, subject);
    }

    /** Returns the stored objects whose value is this certificate. */
    List<HsmObject> holding(X509Certificate certificate) {
        return holding(
                certificate, withSubject(certificate.getSubjectX500Principal().getEncoded()));
    }

    /**
     * Returns the stored objects whose value is this certificate and that have one of these labels. It does not read
     * other certificates with the same subject.
     */
    List<HsmObject> holding(X509Certificate certificate, String... labels) {
        byte[] subject = certificate.getSubjectX500Principal().getEncoded();
        return holding(
                certificate,
                rows.find(Stream.of(labels)
                        .map(label ->
                                havingSubject(subject).put(Cka.CKA_LABEL, label).build())
                        .toArray(Template[]::new)));
    }

    private static List<HsmObject> holding(X509Certificate certificate, List<HsmObject> candidates) {
        byte[] encoded = encode(certificate);
        return candidates.stream()
                .filter(each -> Arrays.equals(value(each), encoded))
                .toList();
    }

    /**
     * Returns whether another key's certificate chain would lose an issuer if this object were removed.
     *
     * @param renewed whether a newer certificate replaces this one. Certificates without CKA_FERROHSM_ISSUERS then find
     *     the newer one instead
     */
    boolean isNeeded(ValueIndex index, HsmObject certificate, boolean renewed) {
        X509Certificate issuer = parse(certificate).orElse(null);
        if (issuer == null || !mayIssue(issuer)) {
            return false;
        }
        byte[] digest = digest(value(certificate));
        Predicate<HsmObject> needs = other -> !PublicKeyBits.of(other).equals(PublicKeyBits.of(certificate))
                && (contains(recorded(other), digest)
                        || (!renewed
                                && parse(other)
                                        .filter(each -> hasSigned(issuer, each))
                                        .isPresent()));
        // Certificate chains follow the issuers' names, so only this certificate's descendants need to be searched.
        Set<X500Principal> seen = new HashSet<>(Set.of(issuer.getSubjectX500Principal()));
        Deque<X500Principal> issuers = new ArrayDeque<>(seen);
        while (!issuers.isEmpty()) {
            if (index.anyIssuedBy(rows.access(), issuers.remove(), other -> {
                parse(other)
                        .filter(Chains::mayIssue)
                        .map(X509Certificate::getSubjectX500Principal)
                        .filter(seen::add)
                        .ifPresent(issuers::add);
                return needs.test(other);
            })) {
                return holding(issuer).size() <= 1;
            }
        }
        return false;
    }

    static boolean mayIssue(X509Certificate certificate) {
        return certificate.getBasicConstraints() >= 0 || certificate.getVersion() == 1;
    }

    static byte[] record(List<X509Certificate> issuers) {
        ByteBuffer digests = ByteBuffer.allocate(DIGEST_BYTES * issuers.size());
        issuers.forEach(issuer -> digests.put(digest(encode(issuer))));
        return digests.array();
    }

    private static List<byte[]> recorded(HsmObject certificate) {
        byte[] all = certificate.attributes().bytes(ISSUERS);
        return IntStream.range(0, all.length / DIGEST_BYTES)
                .mapToObj(i -> Arrays.copyOfRange(all, i * DIGEST_BYTES, (i + 1) * DIGEST_BYTES))
                .toList();
    }

    private static boolean contains(List<byte[]> list, byte[] wanted) {
        return list.stream().anyMatch(each -> Arrays.equals(each, wanted));
    }

    private static byte[] digest(byte[] certificate) {
        return HostJce.sha256().digest(certificate);
    }

    static byte[] value(HsmObject certificate) {
        return certificate.attributes().bytes(Cka.CKA_VALUE);
    }

    public static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException | RuntimeException e) {
            // For some malformed keys, Java throws unchecked exceptions.
            return false;
        }
    }

    static Optional<X509Certificate> parse(HsmObject certificate) {
        return parse(value(certificate));
    }

    public static Optional<X509Certificate> parse(byte[] der) {
        return CertificateWording.parse(der);
    }

    static byte[] encode(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate keeps its encoding", e);
        }
    }
}
