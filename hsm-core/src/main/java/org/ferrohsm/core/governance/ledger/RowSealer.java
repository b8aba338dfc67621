// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Encrypts and authenticates governance rows. Each token has its own key, derived from the root key, and each row is
 * bound to its token and its name.
 */
public final class RowSealer implements Sealer {
    private static final String PREFIX = "governance/";

    private final RootKey root;
    private final SecureRandom random;

    RowSealer(RootKey root, SecureRandom random) {
        this.root = root;
        this.random = random;
    }

    /** Returns the name under which the book lists an entry: the entry's name without {@code governance/}. */
    static String rowName(String entry) {
        return entry.substring(PREFIX.length());
    }

    static String entryName(String row) {
        return PREFIX + row;
    }

    @Override
    public EntryKind.Sealing sealing() {
        return EntryKind.Sealing.GOVERNANCE_KEY;
    }

    @Override
    public byte[] seal(StoreEntry<?> entry, byte[] plain) {
        try (SecretBytes key = key(entry.scope())) {
            return Envelope.seal(key, associated(entry.scope(), rowName(entry.name())), plain, random);
        }
    }

    @Override
    public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
        return Optional.of(open(entry.scope(), rowName(entry.name()), stored));
    }

    /**
     * Returns the name under which a key's uses are counted. It is derived from the key's value, so that copies share
     * their counters. A key without secrets is counted by its object id instead, unless it is a shared key.
     */
    String valueOf(UUID token, HsmObject key) {
        return !key.hasSecrets() && !SharedKey.is(key.attributes())
                ? key.id().toString()
                : KeyBindings.valueName(root, token, key);
    }

    /**
     * Decrypts a governance entry that was read outside its store, for example from a backup. It does not check that
     * this is the latest version.
     */
    public static byte[] openEntry(RootKey root, UUID token, String entry, byte[] sealed) {
        return new RowSealer(root, new SecureRandom()).open(token, rowName(entry), sealed);
    }

    byte[] open(UUID token, String name, byte[] sealed) {
        try (SecretBytes key = key(token)) {
            return Envelope.open(
                    key, associated(token, name), sealed, "governance of token " + token + ", row " + name + ",");
        }
    }

    private SecretBytes key(UUID token) {
        return Hkdf.key(
                root.key(RootLabel.STATE), Binding.of("ferrohsm governance").with(token));
    }

    private static byte[] associated(UUID token, String name) {
        return Binding.of("ferrohsm governance row")
                .with(token)
                .with(name.getBytes(StandardCharsets.UTF_8))
                .bytes();
    }
}
