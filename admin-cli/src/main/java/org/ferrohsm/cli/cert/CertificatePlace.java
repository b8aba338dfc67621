// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.cert;

import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.command.ChosenKey;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.pki.X509Text;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Found;
import org.ferrohsm.core.admin.NamedKeyOperations.NamedKey;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.ck.Cko;
import org.jspecify.annotations.Nullable;

/**
 * Where a certificate belongs in a token: beside its key, or else under a label of its own.
 *
 * @param key the private key or, if the token has only that, the public key
 * @param present the stored certificates that it would replace or repeat
 * @param otherKeys labels under which the token has the same private key again
 */
record CertificatePlace(
        X509Certificate certificate,
        Optional<ChosenKey> key,
        String label,
        List<X509Certificate> present,
        List<String> otherKeys) {

    /** {@code wanted} chooses among keys with the same value; {@code label} is for a certificate without a key. */
    static CertificatePlace find(
            Hsm hsm, Session session, X509Certificate certificate, @Nullable String wanted, String label) {
        NamedKeyOperations named = hsm.admin().named();
        List<Found> found =
                named.withPublicKey(session.handle(), certificate.getPublicKey().getEncoded());
        List<ChosenKey> keys = found.stream()
                .filter(each -> each.objectClass() != Cko.CKO_CERTIFICATE && !StoredKey.isHidden(each.state()))
                .map(each ->
                        ChosenKey.of(named.readOf(session.handle(), each.id()), StoredKey.read(session, each.handle())))
                .sorted(Comparator.comparing((ChosenKey each) -> each.version().isEmpty())
                        .thenComparing(each -> !each.key().label().equals(wanted))
                        .thenComparing(each -> certificateOf(session, each).stream()
                                .noneMatch(own -> haveOneSubject(own, certificate)))
                        .thenComparing(each -> !hasOwnPublicKey(each))
                        .thenComparing(each -> each.key().label()))
                .toList();
        if (keys.isEmpty()) {
            return new CertificatePlace(certificate, Optional.empty(), label, loose(session, found, label), List.of());
        }
        ChosenKey key = keys.get(0);
        String keyLabel = key.key().label();
        return new CertificatePlace(
                certificate,
                Optional.of(key),
                keyLabel,
                key.version().isPresent() ? certificateOf(session, key) : loose(session, found, keyLabel),
                keys.stream()
                        .filter(each -> each.version().isPresent()
                                && !each.key().id().equals(key.key().id()))
                        .map(each -> each.key().label())
                        .distinct()
                        .toList());
    }

    /** What two certificates have in common if only one of them can be stored. */
    Object identity() {
        return key.<Object>map(each -> each.key().uuid())
                .orElseGet(() -> List.of(label, certificate.getPublicKey(), certificate.getIssuerX500Principal()));
    }

    /** Whether it renews everything that stands under its label. A cross-signed twin is no renewal. */
    boolean renews(NamedKey labelled) {
        long stored = labelled.loose().stream()
                .filter(part -> part.objectClass() == Cko.CKO_CERTIFICATE)
                .count();
        return labelled.versions().isEmpty()
                && stored == present.size()
                && present.stream()
                        .allMatch(old -> haveOneSubject(old, certificate)
                                && old.getIssuerX500Principal().equals(certificate.getIssuerX500Principal()));
    }

    String subject() {
        return certificate.getSubjectX500Principal().getName();
    }

    private static List<X509Certificate> loose(Session session, List<Found> found, String label) {
        return found.stream()
                .filter(each -> each.objectClass() == Cko.CKO_CERTIFICATE
                        && each.label().equals(label)
                        && each.state().isEmpty())
                .map(each -> X509Text.read(StoredKey.certificate(session, each.handle())))
                .toList();
    }

    private static List<X509Certificate> certificateOf(Session session, ChosenKey key) {
        return key.version().flatMap(Version::certificate).stream()
                .map(part -> X509Text.read(StoredKey.certificate(session, part.handle())))
                .toList();
    }

    /** A copy of a private key only shows the public key of its original. */
    private static boolean hasOwnPublicKey(ChosenKey key) {
        return key.version()
                .flatMap(Version::publicKey)
                .filter(part -> part.label().equals(key.key().label()))
                .isPresent();
    }

    private static boolean haveOneSubject(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal());
    }
}
