// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** A version of a key that can sign, with its certificate first in the chain. */
record KeyVersion(PrivateKey key, List<X509Certificate> chain) {
    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    Instant expiry() {
        return chain.get(0).getNotAfter().toInstant();
    }
}
