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
 * Finds the protected key that a certificate matters to. Programs look a key's certificate up by label, by CKA_ID or by public key,
 * and its issuers by name, so this goes by what the certificate says, wherever it is stored.
 *
 * @param arriving the keys that the same change stores or alters, as they will be
 */
record ProtectedCertificates(TokenAccess access, ValueIndex index, PolicyDocument policy, List<HsmObject> arriving) {
    /** A protected key, and whether the certificate is its own, or has the name of one of its issuers. */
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
        // An RSA key without its public exponent is paired by its label. The oldest makes a repeated call ask for the
        // same.
        return Stream.concat(byValue, new PartLookup(access).owners(certificate).stream())
                .filter(this::protects)
                .min(Comparator.comparing(HsmObject::id));
    }

    /** A protected key whose chain has an issuer with this certificate's name. */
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

    /** Nothing makes CKA_SUBJECT agree with the value, and programs search by it. */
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
