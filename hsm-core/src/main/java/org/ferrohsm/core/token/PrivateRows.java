// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;

/** Seals data so that only a login can read it, bound to a name. */
public record PrivateRows(TokenKeys keys, SecureRandom random) {
    /** Seals {@code plain} and wipes it. */
    public byte[] seal(String name, byte[] plain) {
        try (SecretBytes key = key(name)) {
            return Envelope.seal(key, new byte[0], plain, random);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /** The same for a secret, which stays the caller's. */
    public byte[] seal(String name, SecretBytes secret) {
        return secret.use(plain -> seal(name, plain.clone()));
    }

    public byte[] open(String name, byte[] sealed) {
        try (SecretBytes key = key(name)) {
            return Envelope.open(key, new byte[0], sealed, name);
        }
    }

    /** Identifies a secret in an approval request. It is keyed, so readers of the log cannot test guesses. */
    public String fingerprint(byte[] secret) {
        return fingerprint(keys, secret);
    }

    public static String fingerprint(TokenKeys keys, byte[] secret) {
        try (SecretBytes key = key(keys, "fingerprint")) {
            return HexFormat.of().formatHex(HmacSha256.of(key, secret));
        }
    }

    /** The same for a key's value, which is not read outside the primitives. */
    public String fingerprint(SecretBytes secret) {
        try (SecretBytes key = key("fingerprint")) {
            return HexFormat.of().formatHex(HmacSha256.ofSecret(key, secret));
        }
    }

    public SecretBytes tokenKey() {
        return tokenKey(keys);
    }

    private static SecretBytes tokenKey(TokenKeys keys) {
        return keys.tokenKey().orElseThrow(() -> Fault.USER_NOT_LOGGED_IN.because("the login has ended"));
    }

    private SecretBytes key(String name) {
        return key(keys, name);
    }

    private static SecretBytes key(TokenKeys keys, String name) {
        return Hkdf.key(tokenKey(keys), Binding.of("ferrohsm service row").with(name.getBytes(StandardCharsets.UTF_8)));
    }
}
