// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The root keys that one {@link RootEntry} holds.
 *
 * @param current the key that the seals wrap
 * @param first the store's first key, which remains the key of the inner envelopes
 * @param previous the key before {@code current}, only while rows are being re-encrypted
 */
public record RootKeys(
        RootEntry entry,
        RootKey current,
        RootKey first,
        @Nullable RootKey previous) implements AutoCloseable {
    /** Like {@link RootKey#open}, with the earlier keys. */
    public static RootKeys open(TokenStore store, SealKeySource source, SecureRandom random) {
        RootEntry entry = RootEntry.parse(RootKey.findOrCreate(store, source, random), store.location());
        try (RootKey root = source.open(entry, store.location())) {
            return of(entry, root);
        }
    }

    /** The keys in an entry that {@code root} has verified. {@code root} stays the caller's. */
    public static RootKeys of(RootEntry entry, RootKey root) {
        if (root.version() == RootKey.FIRST_VERSION) {
            RootKey only = root.copy();
            return new RootKeys(entry, only, only, null);
        }
        try (SecretBytes key = wrappingKey(root);
                SecretBytes earlier = SecretBytes.adopt(
                        Envelope.open(key, new byte[0], entry.earlierKeys(), "the list of earlier root keys"))) {
            return new RootKeys(
                    entry,
                    root.copy(),
                    keyAt(earlier, 0, root.storeId(), RootKey.FIRST_VERSION),
                    earlier.length() > RootKey.LENGTH
                            ? keyAt(earlier, RootKey.LENGTH, root.storeId(), root.version() - 1)
                            : null);
        }
    }

    private static RootKey keyAt(SecretBytes keys, int offset, UUID store, int version) {
        try (SecretBytes key =
                SecretBytes.adopt(keys.use(bytes -> Arrays.copyOfRange(bytes, offset, offset + RootKey.LENGTH)))) {
            return new RootKey(store, version, key);
        }
    }

    public boolean isRotating() {
        return previous != null;
    }

    /** Counts the starts and the ends of rotations: 0 in a new store, and odd during a rotation. */
    public long stage() {
        return 2L * (current.version() - RootKey.FIRST_VERSION) - (isRotating() ? 1 : 0);
    }

    public boolean hasSameFirstKey(RootKeys other) {
        return first.storeId().equals(other.first.storeId()) && first.secret().matches(other.first.secret());
    }

    /** The entry that starts a rotation; {@code slots} wrap {@code next}. */
    public RootEntry startRotation(List<SealSlot> slots, RootKey next, SecureRandom random) {
        if (isRotating()) {
            throw new IllegalStateException("some rows may still need the previous key");
        }
        return RootEntry.of(slots, wrap(List.of(first, current), next, random), next);
    }

    /** The entry that ends a rotation. */
    public RootEntry endRotation(SecureRandom random) {
        return RootEntry.of(entry.slots(), wrap(List.of(first), current, random), current);
    }

    private static byte[] wrap(List<RootKey> earlier, RootKey root, SecureRandom random) {
        byte[] plain = new byte[earlier.size() * RootKey.LENGTH];
        ByteBuffer out = ByteBuffer.wrap(plain);
        try (SecretBytes key = wrappingKey(root)) {
            earlier.forEach(each -> each.secret().use(out::put));
            return Envelope.seal(key, new byte[0], plain, random);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    private static SecretBytes wrappingKey(RootKey root) {
        return Hkdf.key(root.key(RootLabel.STATE), Binding.of("ferrohsm earlier root keys"));
    }

    @Override
    public void close() {
        current.close();
        first.close();
        if (previous != null) {
            previous.close();
        }
    }
}
