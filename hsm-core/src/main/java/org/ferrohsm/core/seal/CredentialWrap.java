// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;

/** Wraps a token key under the secret of a client's credential. */
public final class CredentialWrap {
    private CredentialWrap() {}

    public static byte[] wrap(String secret, UUID token, SecretBytes tokenKey, SecureRandom random) {
        try (SecretBytes key = key(secret, token)) {
            return tokenKey.use(bytes -> Envelope.seal(key, new byte[0], bytes, random));
        }
    }

    public static SecretBytes unwrap(String secret, UUID token, byte[] wrapped) {
        try (SecretBytes key = key(secret, token)) {
            return SecretBytes.adopt(Envelope.open(key, new byte[0], wrapped, "the credential's token key"));
        }
    }

    private static SecretBytes key(String secret, UUID token) {
        try (SecretBytes bytes = SecretBytes.adopt(secret.getBytes(StandardCharsets.UTF_8))) {
            return Hkdf.key(bytes, Binding.of("ferrohsm credential").with(token));
        }
    }
}
