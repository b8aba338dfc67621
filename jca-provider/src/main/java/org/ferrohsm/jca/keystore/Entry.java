// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.cert.X509Certificate;
import java.util.List;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/** What stands under one alias: a key, a certificate for itself, or a key with its certificate. */
interface Entry {
    boolean isKey();

    boolean isPrivateKey(Token token);

    /** Whether it is a key that the provider supports, and whose state lets it sign. */
    boolean isInService(Token token);

    /** The key; null for a certificate, and for a key of a kind that the provider does not know. */
    @Nullable
    OpaqueKey key(Token token);

    /** The certificate of the key, or the one that stands for itself. */
    @Nullable
    X509Certificate certificate(Token token);

    /** The key's certificate and its issuers, as far as they are known; empty for a certificate that stands for itself. */
    List<X509Certificate> chain(Token token);
}
