// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A version of a key that can sign, with its certificate first in the chain. */
record KeyVersion(PrivateKey key, List<X509Certificate> chain) {
    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    /** Why a peer would refuse the chain at this time. A root's dates do not count, since peers have their own copy. */
    Optional<String> invalidity(Instant now) {
        for (int i = 0; i < chain.size(); i++) {
            X509Certificate each = chain.get(i);
            Instant start = each.getNotBefore().toInstant();
            Instant end = each.getNotAfter().toInstant();
            boolean isRoot = i > 0 && each.getSubjectX500Principal().equals(each.getIssuerX500Principal());
            if (!isRoot && (now.isBefore(start) || now.isAfter(end))) {
                return Optional.of("the certificate of " + each.getSubjectX500Principal()
                        + (now.isBefore(start) ? " is not valid before " + start : " expired at " + end));
            }
        }
        return Optional.empty();
    }

    boolean hasKeyOf(KeyVersion other) {
        return chain.get(0).getPublicKey().equals(other.chain.get(0).getPublicKey());
    }

    Instant expiry() {
        return chain.get(0).getNotAfter().toInstant();
    }
}
