// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The root keys that one {@link RootEntry} holds.
 *
 * @param current the key that the seals wrap
 * @param first the store's first key, which remains the key of the inner envelopes
 * @param previous the key before {@code current}, only while rows are being re-encrypted
 * @param lineage a secret proof of each of the last keys before {@code current}, newest first
 */
public record RootKeys(
        RootEntry entry,
        RootKey current,
        RootKey first,
        @Nullable RootKey previous,
        SecretBytes lineage) implements AutoCloseable {
    private static final int PROOF_LENGTH = 16;
    private static final int MAX_PROOFS = 32;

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
            return new RootKeys(entry, only, only, null, SecretBytes.adopt(new byte[0]));
        }
        try (SecretBytes key = wrappingKey(root);
                SecretBytes earlier = SecretBytes.adopt(
                        Envelope.open(key, new byte[0], entry.earlierKeys(), "the list of earlier root keys"))) {
            return earlier.use(bytes -> {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                try (SecretBytes first = SecretBytes.adopt(SealFields.take(in));
                        SecretBytes previous = SecretBytes.adopt(SealFields.take(in))) {
                    return new RootKeys(
                            entry,
                            root.copy(),
                            new RootKey(root.storeId(), RootKey.FIRST_VERSION, first),
                            previous.length() == 0 ? null : new RootKey(root.storeId(), root.version() - 1, previous),
                            SecretBytes.adopt(SealFields.take(in)));
                }
            });
        }
    }

    public boolean isRotating() {
        return previous != null;
    }

    /** Counts the starts and the ends of rotations: 0 in a new store, and odd during a rotation. */
    public long stage() {
        return 2L * (current.version() - RootKey.FIRST_VERSION) - (isRotating() ? 1 : 0);
    }

    /**
     * Whether these are the same keys as {@code earlier}, or were made by somebody who had them. That a seal opens does not show this: a
     * stolen key file may still be in its place.
     */
    public boolean follows(RootKeys earlier) {
        long rotations = (long) current.version() - earlier.current.version();
        if (stage() < earlier.stage() || rotations * PROOF_LENGTH > lineage.length()) {
            return false;
        }
        if (rotations == 0) {
            return current.secret().matches(earlier.current.secret());
        }
        int end = (int) rotations * PROOF_LENGTH;
        try (SecretBytes claimed =
                        SecretBytes.adopt(lineage.use(bytes -> Arrays.copyOfRange(bytes, end - PROOF_LENGTH, end)));
                SecretBytes expected = earlier.proof()) {
            return claimed.matches(expected);
        }
    }

    private SecretBytes proof() {
        try (SecretBytes key = Hkdf.key(current.key(RootLabel.STATE), Binding.of("ferrohsm lineage"))) {
            return SecretBytes.adopt(key.use(bytes -> Arrays.copyOf(bytes, PROOF_LENGTH)));
        }
    }

    /** The entry that starts a rotation; {@code slots} wrap {@code next}. */
    public RootEntry startRotation(List<SealSlot> slots, RootKey next, SecureRandom random) {
        if (isRotating()) {
            throw new IllegalStateException("some rows may still need the previous key");
        }
        byte[] proofs = new byte[Math.min(lineage.length() + PROOF_LENGTH, MAX_PROOFS * PROOF_LENGTH)];
        try (SecretBytes newest = proof()) {
            ByteBuffer out = newest.use(ByteBuffer.wrap(proofs)::put);
            lineage.use(older -> out.put(older, 0, out.remaining()));
        }
        try (SecretBytes longer = SecretBytes.adopt(proofs)) {
            return RootEntry.of(slots, wrap(List.of(first.secret(), current.secret(), longer), next, random), next);
        }
    }

    /** The entry that ends a rotation. */
    public RootEntry endRotation(SecureRandom random) {
        return RootEntry.of(
                entry.slots(),
                wrap(List.of(first.secret(), SecretBytes.adopt(new byte[0]), lineage), current, random),
                current);
    }

    private static byte[] wrap(List<SecretBytes> fields, RootKey root, SecureRandom random) {
        byte[] plain = new byte
                [fields.stream()
                        .mapToInt(field -> Integer.BYTES + field.length())
                        .sum()];
        ByteBuffer out = ByteBuffer.wrap(plain);
        try (SecretBytes key = wrappingKey(root)) {
            fields.forEach(field -> field.use(bytes -> out.putInt(bytes.length).put(bytes)));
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
        lineage.close();
        if (previous != null) {
            previous.close();
        }
    }
}
