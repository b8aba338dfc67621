// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * The token's records of governed keys, by which their protection outlasts them (docs/spec/seal.md). Like the policy, these entries
 * stay when the token is initialised again.
 */
public final class KeyRecords {
    private static final String PREFIX = "kept/";
    private static final int NAME = 16;

    /** What a record is found by. */
    public enum By {
        NAME,
        ID,
        VALUE
    }

    private final RootKey root;
    private final SecureRandom random;

    public KeyRecords(RootKey root, SecureRandom random) {
        this.root = root;
        this.random = random;
    }

    /**
     * A record, empty if there is none.
     *
     * @throws org.ferrohsm.core.fault.HsmException DEVICE_ERROR if the entry has been changed or damaged
     */
    public Optional<AttributeSet> get(StoreReader tx, UUID token, By by, byte[] subject) {
        String name = name(token, by, subject);
        return tx.entry(token, name).map(entry -> {
            try (SecretBytes sealing = sealing(token, name)) {
                byte[] plain = Envelope.open(sealing, new byte[0], entry, "entry " + name + " of token " + token);
                return ObjectCodec.decode(token, 1, plain).attributes();
            }
        });
    }

    public void put(StoreWriter tx, UUID token, By by, byte[] subject, AttributeSet record) {
        String name = name(token, by, subject);
        byte[] plain = ObjectCodec.encode(record, SecretAttributes.none());
        try (SecretBytes sealing = sealing(token, name)) {
            tx.putEntry(token, name, Envelope.seal(sealing, new byte[0], plain, random));
        }
    }

    public void remove(StoreWriter tx, UUID token, By by, byte[] subject) {
        tx.removeEntry(token, name(token, by, subject));
    }

    /** What stands for the value of a private or secret key. Its copies have the same. */
    public byte[] valueOf(UUID token, HsmObject key) {
        return HexFormat.of().parseHex(KeyBindings.valueName(root, token, key));
    }

    private String name(UUID token, By by, byte[] subject) {
        try (SecretBytes naming = Hkdf.key(
                root.key(RootLabel.STATE),
                Binding.of("ferrohsm key record name").with(token))) {
            byte[] digest =
                    HmacSha256.of(naming, Binding.of(by.name()).with(subject).bytes());
            return PREFIX + HexFormat.of().formatHex(digest, 0, NAME);
        }
    }

    private SecretBytes sealing(UUID token, String name) {
        return Hkdf.key(
                root.key(RootLabel.STATE),
                Binding.of("ferrohsm key record").with(token).with(name.getBytes(StandardCharsets.US_ASCII)));
    }
}
