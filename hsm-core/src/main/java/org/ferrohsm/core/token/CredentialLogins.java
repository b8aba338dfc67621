// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;

/** Logins without a PIN. The token key passes from one login to the next in here, so that callers never hold it. */
public final class CredentialLogins {
    private CredentialLogins() {}

    /** The token key of a login, wrapped under the secret of a client's credential. */
    public static byte[] wrapFor(TokenAccess access, String secret, SecureRandom random) {
        TokenKeys keys = access.keys();
        try (SecretBytes key = key(secret, keys.token())) {
            return keys.tokenKey().use(bytes -> Envelope.seal(key, new byte[0], bytes, random));
        }
    }

    /** Logs in with a credential's secret and the result of {@link #wrapFor}. {@code mark} is from {@link TokenAccess#mark}. */
    public static void login(
            TokenAccess access, Holder holder, byte[] mark, TokenDescription token, String secret, byte[] wrapped) {
        try (SecretBytes key = key(secret, token.id())) {
            byte[] tokenKey = Envelope.open(key, new byte[0], wrapped, "the credential's token key");
            access.login(holder, mark, token.initialisation(), SecretBytes.adopt(tokenKey));
        }
    }

    /** Logs {@code access} in as a user, under the name of the SO who is logged in to {@code officer}. */
    public static void loginAsUser(TokenAccess access, TokenAccess officer) {
        TokenKeys keys = officer.keys();
        Holder holder =
                new Holder(Role.USER, Objects.requireNonNull(officer.holder()).name());
        access.login(
                holder,
                access.mark(holder),
                keys.initialisation(),
                keys.tokenKey().copy());
    }

    private static SecretBytes key(String secret, UUID token) {
        try (SecretBytes bytes = SecretBytes.adopt(secret.getBytes(StandardCharsets.UTF_8))) {
            return Hkdf.key(bytes, Binding.of("ferrohsm credential").with(token));
        }
    }
}
