// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;

/**
 * Plans the storing and removal of certificates. A key's own certificate gets the key's CKA_ID and label. Issuers get
 * no CKA_ID, and no label unless {@link Draft#namesIssuers} is set.
 */
final class Certificates {
    /**
     * The longest serial number that is accepted, 21 bytes. RFC 5280 section 4.1.2.2 allows 20 bytes, and some issuers
     * add one for the sign.
     */
    private static final int LONGEST_SERIAL_BITS = 168;

    private static final byte[] NO_ID = new byte[0];
    private static final Comparator<X509Certificate> BY_AGE =
            Comparator.comparing(X509Certificate::getNotBefore).thenComparing(X509Certificate::getNotAfter);

    private final Draft draft;
    private final Chains chains;

    private Certificates(Draft draft) {
        this.draft = draft;
        this.chains = new Chains(draft.rows);
    }

    /**
     * Replaces a key's certificates with the one in {@code encoded} that has its public key, and stores the others as
     * issuers. An empty list removes the key's certificates.
     */
    static void certify(Draft draft, HsmObject key, List<byte[]> encoded) {
        if (key.objectClass() == Cko.CKO_SECRET_KEY && !encoded.isEmpty()) {
            throw Fault.DATA_INVALID.because("a secret key cannot have a certificate");
        }
        Certificates certificates = new Certificates(draft);
        List<X509Certificate> given = parse(encoded);
        if (given.isEmpty()) {
            certificates.uncertify(key);
            return;
        }
        X509Certificate own = ownAmong(given, key)
                .orElseThrow(() -> Fault.DATA_INVALID.because("the first certificate is not for "
                        + (key.holdsSecret() ? "version " + Version.of(key).number() + " of " : "") + "this key"));
        certificates.replace(key, own, given);
    }

    /**
     * Stores the certificates that come with an imported key. If none of them is for the key, they are stored as
     * issuers. The import is then refused if one is neither a CA's nor self-issued, because that is another key's
     * certificate.
     */
    static void importWith(Draft draft, Step step, List<byte[]> encoded) {
        List<X509Certificate> given = parse(encoded);
        if (ownAmong(given, step.object()).isPresent()) {
            certify(draft, step.object(), encoded);
            return;
        }
        for (X509Certificate each : given) {
            if (each.getBasicConstraints() < 0
                    && !each.getSubjectX500Principal().equals(each.getIssuerX500Principal())) {
                throw Fault.DATA_INVALID.because("the private key does not match the certificate that comes with it");
            }
        }
        new Certificates(draft).share(given, step.parts);
    }

    /**
     * Returns whether the key has no certificate, or {@code encoded} has a newer certificate for it than the stored
     * one.
     */
    static boolean isNewer(Draft draft, HsmObject key, List<byte[]> encoded) {
        Optional<X509Certificate> stored = draft.parts.certificate(key).flatMap(Chains::parse);
        return stored.isEmpty()
                || ownAmong(parse(encoded), key)
                        .filter(given -> BY_AGE.compare(given, stored.get()) > 0)
                        .isPresent();
    }

    /** Stores a certificate that belongs to no key. */
    static void store(Draft draft, byte[] encoded, boolean replacing) {
        X509Certificate certificate = parse(List.of(encoded)).get(0);
        if (draft.key.objects().stream()
                .anyMatch(each ->
                        !each.isKey() && !Version.isHidden(each) && Arrays.equals(Chains.value(each), encoded))) {
            return;
        }
        if (replacing) {
            Additions.clear(draft, draft.key);
        }
        draft.terms.with(encoded);
        Certificates certificates = new Certificates(draft);
        draft.add(
                Action.CERTIFY,
                draft.key,
                certificates.insert(certificates.build(certificate, NO_ID, draft.key.name())),
                "");
    }

    /**
     * Removes a public key or a certificate. A certificate that another key's certificate chain needs is kept as a
     * shared issuer, without its label and CKA_ID.
     */
    static void remove(Draft draft, HsmObject part, boolean renewed) {
        if (!part.isKey() && new Chains(draft.rows).isNeeded(draft.named.index(), part, renewed)) {
            draft.change.update(
                    part,
                    KeyStatus.revealed(part.attributes()).toBuilder()
                            .put(Cka.CKA_LABEL, AttributeValue.empty())
                            .put(Cka.CKA_ID, AttributeValue.empty())
                            .build());
        } else {
            draft.change.delete(part);
        }
    }

    private void uncertify(HsmObject key) {
        List<HsmObject> old = present(key);
        if (old.stream().anyMatch(each -> Approvals.isProtected(draft, each))) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the certificate cannot be removed: it is trusted, its CKA_DESTROYABLE is false, or the policy forbids it");
        }
        if (!old.isEmpty()) {
            Step step = draft.add(Action.UNCERTIFY, draft.key, key, "");
            old.forEach(each -> drop(step, each, false));
        }
    }

    private void replace(HsmObject key, X509Certificate own, List<X509Certificate> given) {
        List<HsmObject> old = present(key);
        byte[] encoded = Chains.encode(own);
        Optional<HsmObject> same = old.stream()
                .filter(each -> Arrays.equals(Chains.value(each), encoded))
                .reduce((older, newer) -> newer);
        List<X509Certificate> others =
                given.stream().filter(each -> !each.equals(own)).distinct().toList();
        List<X509Certificate> above = others.isEmpty() ? formerIssuers(own, old) : ordered(own, others);
        draft.chain = Stream.concat(Stream.of(own), above.stream()).toList();
        byte[] issuers = Chains.record(above);
        Step step = Step.of(Action.CERTIFY, draft.key, key, "");
        share(others, step.parts);
        if (same.isEmpty()) {
            step.parts.add(attach(key, own, issuers));
        } else if (!others.isEmpty() && !Arrays.equals(same.get().attributes().bytes(Chains.ISSUERS), issuers)) {
            draft.change.put(same.get(), Chains.ISSUERS, AttributeValue.of(issuers));
            step.parts.add(same.get());
        }
        old.stream().filter(each -> !same.equals(Optional.of(each))).forEach(each -> drop(step, each, true));
        if (!step.parts.isEmpty()) {
            draft.terms.with(encoded).with(issuers);
            draft.steps.add(step);
        }
    }

    /** Returns the key's certificates, and those that a destroyed key has left under the same label and CKA_ID. */
    private List<HsmObject> present(HsmObject key) {
        byte[] id = key.attributes().bytes(Cka.CKA_ID);
        Stream<HsmObject> left = draft.key.objects().stream()
                .filter(each -> Version.labelOf(each).equals(Version.labelOf(key))
                        && Arrays.equals(each.attributes().bytes(Cka.CKA_ID), id))
                .filter(each -> !each.isKey() && draft.parts.owners(each).isEmpty())
                .filter(each -> id.length > 0 || PublicKeyBits.of(each).matches(PublicKeyBits.of(key)));
        Set<UUID> seen = new HashSet<>();
        return Stream.concat(left, draft.parts.own(key).stream())
                .filter(each ->
                        !each.isKey() && !Version.isHidden(each) && !draft.change.deletes(each) && seen.add(each.id()))
                .toList();
    }

    private void drop(Step step, HsmObject certificate, boolean renewed) {
        if (Approvals.isProtected(draft, certificate)) {
            step.staying.add(certificate);
            return;
        }
        if (Approvals.hasOwnRule(draft, certificate)) {
            draft.disposed.add(certificate);
        }
        remove(draft, certificate, renewed);
        step.parts.add(certificate);
    }

    /**
     * Stores a key's own certificate, and returns the object. If the certificate was already stored without a CKA_ID,
     * under the key's label or under its subject, that object is reused.
     */
    private HsmObject attach(HsmObject key, X509Certificate own, byte[] issuers) {
        byte[] id = key.attributes().bytes(Cka.CKA_ID);
        String label = Version.labelOf(draft.change.after(key));
        Optional<HsmObject> waiting = chains
                .holding(own, label, own.getSubjectX500Principal().getName())
                .stream()
                .filter(each -> each.attributes().bytes(Cka.CKA_ID).length == 0 && Parts.isChangeable(each))
                .filter(each -> !Version.isHidden(each) && !draft.change.deletes(each))
                .findFirst();
        HsmObject certificate = waiting.orElseGet(() -> build(own, id, label));
        AttributeSet attributes = certificate.attributes().toBuilder()
                .put(Cka.CKA_ID, id)
                .put(Cka.CKA_LABEL, AttributeValue.of(label))
                .put(Chains.ISSUERS, issuers)
                .build();
        if (waiting.isEmpty()) {
            return insert(certificate.seenAs(attributes));
        }
        draft.change.update(certificate, attributes);
        return certificate;
    }

    /**
     * Returns the issuers of the key's old certificate if the first of them has signed the new one too, and otherwise
     * none. A certificate that is renewed without its certificate chain thus keeps its issuers.
     */
    private List<X509Certificate> formerIssuers(X509Certificate own, List<HsmObject> old) {
        if (old.isEmpty()) {
            return List.of();
        }
        List<X509Certificate> former = chains.of(old.get(old.size() - 1)).stream()
                .skip(1)
                .flatMap(each -> Chains.parse(each).stream())
                .toList();
        return !former.isEmpty() && Chains.hasSigned(former.get(0), own) ? former : List.of();
    }

    /**
     * Puts the issuers of {@code own} in order, nearest first. They are linked by their names, and a signature only
     * chooses among equal names, because this JDK may not know the signature's algorithm.
     */
    private static List<X509Certificate> ordered(X509Certificate own, List<X509Certificate> others) {
        List<X509Certificate> left = new ArrayList<>(others);
        List<X509Certificate> chain = new ArrayList<>();
        for (Optional<X509Certificate> next = issuerOf(own, left);
                next.isPresent();
                next = issuerOf(next.get(), left)) {
            chain.add(next.get());
            left.remove(next.get());
        }
        return chain;
    }

    private static Optional<X509Certificate> issuerOf(X509Certificate certificate, List<X509Certificate> candidates) {
        List<X509Certificate> named = candidates.stream()
                .filter(each -> each.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
                .toList();
        return Stream.concat(named.stream().filter(each -> Chains.hasSigned(each, certificate)), named.stream())
                .findFirst();
    }

    private void share(List<X509Certificate> issuers, List<HsmObject> stored) {
        for (X509Certificate issuer : new LinkedHashSet<>(issuers)) {
            if (chains.holding(issuer).stream()
                    .allMatch(each -> Version.isHidden(each) || draft.change.deletes(each))) {
                stored.add(insert(draft.namesIssuers ? named(issuer) : build(issuer, NO_ID, "")));
            }
        }
    }

    private HsmObject named(X509Certificate issuer) {
        HsmObject object = build(issuer, NO_ID, issuer.getSubjectX500Principal().getName());
        draft.change.alsoWrite(draft.named.guard().admit(draft.session, AuditAction.OBJECT_CREATE, null, object));
        return object;
    }

    private HsmObject build(X509Certificate certificate, byte[] id, String label) {
        try {
            return draft.change.own(
                    draft.named.objects().build(draft.session, CertificateTemplate.of(certificate, id, label)));
        } catch (CertificateEncodingException e) {
            throw Fault.DATA_INVALID.because("a certificate is malformed", e);
        }
    }

    private HsmObject insert(HsmObject certificate) {
        draft.change.insert(AuditAction.OBJECT_CREATE, List.of(certificate));
        return certificate;
    }

    private static Optional<X509Certificate> ownAmong(List<X509Certificate> given, HsmObject key) {
        PublicKeyBits bits = PublicKeyBits.of(key);
        return given.stream()
                .filter(each -> !bits.isKnown()
                        || bits.equals(PublicKeyBits.of(each.getPublicKey().getEncoded())))
                .findFirst();
    }

    private static List<X509Certificate> parse(List<byte[]> encoded) {
        if (encoded.size() > Chains.LONGEST) {
            throw Fault.DATA_LEN_RANGE.because("a chain can have at most " + Chains.LONGEST + " certificates");
        }
        return encoded.stream()
                .map(der -> Chains.parse(der)
                        .filter(each -> each.getSerialNumber().bitLength() <= LONGEST_SERIAL_BITS)
                        .orElseThrow(() -> Fault.DATA_INVALID.because(
                                "a certificate is malformed, or its key is on a curve that Java lacks")))
                .toList();
    }
}
