// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/**
 * An entry that the next {@code store} puts in the place of another.
 *
 * @param newKey null for a certificate that stands for itself
 * @param certificates the key's chain, or that one certificate
 */
record NewEntry(@Nullable OpaqueKey newKey, List<X509Certificate> certificates) implements Entry {
    /** Whether this is the stored entry's own key, under its old alias or a new one. */
    boolean hasKeyOf(StoredEntry stored) {
        return keyId().equals(stored.id());
    }

    /** The CKA_UNIQUE_ID of its key if that is in the token, or else empty. */
    String keyId() {
        return newKey == null ? "" : newKey.reference().uniqueId();
    }

    @Override
    public boolean isKey() {
        return newKey != null;
    }

    @Override
    public boolean isPrivateKey(Token token) {
        return newKey instanceof PrivateKey;
    }

    @Override
    public boolean isInService(Token token) {
        return newKey != null;
    }

    @Override
    public @Nullable OpaqueKey key(Token token) {
        return newKey;
    }

    @Override
    public @Nullable X509Certificate certificate(Token token) {
        return certificates.isEmpty() ? null : certificates.get(0);
    }

    @Override
    public List<X509Certificate> chain(Token token) {
        return newKey == null ? List.of() : certificates;
    }
}
