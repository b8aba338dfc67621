// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Finds the protected key that a certificate belongs to, or in whose certificate chain it could appear.
 *
 * <p>Programs look up a key's certificate by label, by CKA_ID or by public key, and its issuers by name. So this class
 * goes by the certificate's content, whatever label and CKA_ID it is stored under.
 *
 * @param arriving the keys that the same change stores or alters, as they will be
 */
record ProtectedCertificates(TokenAccess access, ValueIndex index, PolicyDocument policy, List<HsmObject> arriving) {
    /**
     * A protected key that a certificate affects. {@code isOwn} is true if the certificate is the key's own, and false
     * if it has the name of one of the key's issuers.
     */
    record Holder(HsmObject key, boolean isOwn) {}

    static boolean areAdministered(PolicyDocument policy) {
        return policy.administered().contains(GovernedOperation.CERTIFICATE) && policy.protectsNames();
    }

    boolean protects(HsmObject key) {
        return key.objectClass() == Cko.CKO_PRIVATE_KEY && policy.protects(GovernedAction.facts(key));
    }

    Optional<Holder> holderOf(HsmObject certificate) {
        if (access.role() == null) {
            throw Fault.USER_NOT_LOGGED_IN.because(
                    "log in first: the policy protects certificates, and this one may be that of a private key");
        }
        return ownerOf(certificate)
                .map(key -> new Holder(key, true))
                .or(() -> below(certificate).map(key -> new Holder(key, false)));
    }

    private Optional<HsmObject> ownerOf(HsmObject certificate) {
        PublicKeyBits bits = PublicKeyBits.of(certificate);
        Stream<HsmObject> stored = index.candidates(access, certificate, Cko.CKO_PRIVATE_KEY).stream()
                .flatMap(id -> ValueIndex.open(access, id).stream());
        Stream<HsmObject> byValue =
                Stream.concat(stored, arriving.stream()).filter(key -> bits.matches(PublicKeyBits.of(key)));
        // PartLookup adds RSA keys without a public exponent, which can only be paired by label. Choose the oldest key,
        // so that a repeated call makes the same request.
        return Stream.concat(byValue, new PartLookup(access).owners(certificate).stream())
                .filter(this::protects)
                .min(Comparator.comparing(HsmObject::id));
    }

    /** Returns a protected key whose certificate chain has an issuer with this certificate's subject name. */
    private Optional<HsmObject> below(HsmObject certificate) {
        Deque<X500Principal> issuers = new ArrayDeque<>(namesOf(certificate));
        Set<X500Principal> seen = new HashSet<>(issuers);
        while (!issuers.isEmpty()) {
            for (Iterator<HsmObject> issued =
                            index.issuedBy(access, issuers.remove()).iterator();
                    issued.hasNext(); ) {
                HsmObject other = issued.next();
                Optional<HsmObject> key = ownerOf(other);
                if (key.isPresent()) {
                    return key;
                }
                Chains.parse(other)
                        .filter(Chains::mayIssue)
                        .map(X509Certificate::getSubjectX500Principal)
                        .filter(seen::add)
                        .ifPresent(issuers::add);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the subject in the certificate itself, and the one in CKA_SUBJECT. Nothing forces the two to agree, and
     * programs search by CKA_SUBJECT.
     */
    private static List<X500Principal> namesOf(HsmObject certificate) {
        Stream<X500Principal> stated;
        try {
            stated = Stream.of(new X500Principal(certificate.attributes().bytes(Cka.CKA_SUBJECT)));
        } catch (IllegalArgumentException e) {
            stated = Stream.empty();
        }
        return Stream.concat(Chains.parse(certificate).map(X509Certificate::getSubjectX500Principal).stream(), stated)
                .distinct()
                .toList();
    }
}
