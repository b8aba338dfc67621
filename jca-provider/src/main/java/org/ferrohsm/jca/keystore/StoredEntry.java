// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.cert.X509Certificate;
import java.util.List;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/**
 * An entry as the token has it. At least one of key and certificate is there.
 *
 * @param keyItem the private or secret key
 * @param certificateItem the certificate of that key, or a certificate for itself
 */
record StoredEntry(@Nullable Item keyItem, @Nullable Item certificateItem) implements Entry {
    /** The item that the entry is named after. */
    Item named() {
        if (keyItem != null) {
            return keyItem;
        }
        if (certificateItem != null) {
            return certificateItem;
        }
        throw new IllegalStateException("the entry has neither a key nor a certificate");
    }

    @Override
    public boolean isKey() {
        return keyItem != null;
    }

    @Override
    public boolean isPrivateKey() {
        return keyItem != null && keyItem.objectClass() == Cko.CKO_PRIVATE_KEY;
    }

    @Override
    public @Nullable OpaqueKey key(Token token) {
        return keyItem == null
                ? null
                : token.call(session -> KeyReader.find(token, session, keyItem.handle()))
                        .orElse(null);
    }

    @Override
    public @Nullable X509Certificate certificate(Token token) {
        return certificateItem == null
                ? null
                : token.call(session -> new CertificateShelf().read(session, certificateItem.handle()));
    }

    @Override
    public List<X509Certificate> chain(Token token) {
        return keyItem == null || certificateItem == null
                ? List.of()
                : token.call(session -> new CertificateShelf().chain(session, certificateItem.handle()));
    }
}
