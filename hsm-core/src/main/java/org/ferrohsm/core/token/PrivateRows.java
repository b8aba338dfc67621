// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/** Seals data so that only a login can read it, bound to a name. */
public record PrivateRows(TokenKeys keys, SecureRandom random) implements Sealer {
    /** How the names of issuers' keys begin. */
    public static final String ISSUER_KEY = "issuer-key/";

    /** How the names of a co-signer's seeds and shares begin. */
    public static final String COSIGNER = "cosigner/";

    @Override
    public EntryKind.Sealing sealing() {
        return EntryKind.Sealing.TOKEN_KEY;
    }

    @Override
    public byte[] seal(StoreEntry<?> entry, byte[] plain) {
        return seal(entry.name(), plain);
    }

    @Override
    public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
        return Optional.of(open(entry.name(), stored));
    }

    /** Seals {@code plain} and wipes it. */
    public byte[] seal(String name, byte[] plain) {
        try (SecretBytes key = key(name)) {
            return Envelope.seal(key, new byte[0], plain, random);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /** Seals a key, which stays the caller's. Only {@link #openKey} opens it. */
    public byte[] sealKey(String name, SecretBytes key) {
        return key.use(plain -> seal(name, plain.clone()));
    }

    /** Opens a row that holds no key. */
    public byte[] open(String name, byte[] sealed) {
        if (name.startsWith(ISSUER_KEY) || name.startsWith(COSIGNER)) {
            throw new IllegalArgumentException(name + " holds a key");
        }
        return decrypt(name, sealed);
    }

    /** Opens a row that holds a key. */
    public SecretBytes openKey(String name, byte[] sealed) {
        return SecretBytes.adopt(decrypt(name, sealed));
    }

    private byte[] decrypt(String name, byte[] sealed) {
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

    /** The fingerprint of a private or secret key's value. */
    public String fingerprint(HsmObject object) {
        try (SecretBytes key = key("fingerprint")) {
            return HexFormat.of().formatHex(HmacSha256.ofSecret(key, object.firstSecret()));
        }
    }

    private SecretBytes key(String name) {
        return key(keys, name);
    }

    private static SecretBytes key(TokenKeys keys, String name) {
        return Hkdf.key(
                keys.tokenKey(), Binding.of("ferrohsm service row").with(name.getBytes(StandardCharsets.UTF_8)));
    }
}
