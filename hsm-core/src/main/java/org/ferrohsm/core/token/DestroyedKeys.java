// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * The token's record of each destroyed private or secret key, so that a backup does not decide how it comes back
 * (docs/spec/recovery.md). An entry has no secret, and is as private as its key was.
 */
public final class DestroyedKeys {

    /**
     * A key as it was last.
     *
     * @param hasSameValue false if the object that was asked about has another value
     */
    public record Last(long version, AttributeSet attributes, boolean hasSameValue) {}

    private DestroyedKeys() {}

    static void note(StoreWriter tx, TokenKeys keys, HsmObject key, SecureRandom random) {
        AttributeSet.Builder kept = key.attributes().without(Cka.CKA_CHECK_VALUE).toBuilder();
        if (SharedKey.is(key.attributes())) {
            kept.put(SharedKey.EPOCH, AttributeValue.empty());
        }
        byte[] attributes = ObjectCodec.encode(kept.build(), SecretAttributes.none());
        byte[] plain = ByteBuffer.allocate(Long.BYTES + HmacSha256.LENGTH + attributes.length)
                .putLong(key.version())
                .put(digest(keys, key))
                .put(attributes)
                .array();
        EntryKind.DESTROYED_KEY.in(keys.token(), key.id()).put(tx, new KeySealer(keys, key, random), plain);
    }

    /** Empty also for an entry that does not open, as after the token was initialised again. Needs a login. */
    public static Optional<Last> find(StoreReader tx, TokenKeys keys, HsmObject key, SecureRandom random) {
        return EntryKind.DESTROYED_KEY
                .in(keys.token(), key.id())
                .get(tx, new KeySealer(keys, key, random))
                .map(plain -> {
                    ByteBuffer in = ByteBuffer.wrap(plain);
                    long version = in.getLong();
                    byte[] digest = new byte[HmacSha256.LENGTH];
                    in.get(digest);
                    byte[] attributes = Arrays.copyOfRange(plain, in.position(), plain.length);
                    return new Last(
                            version,
                            ObjectCodec.decode(key.id(), version, attributes).attributes(),
                            MessageDigest.isEqual(digest, digest(keys, key)));
                });
    }

    public static void forget(StoreWriter tx, UUID token, UUID key) {
        EntryKind.DESTROYED_KEY.in(token, key).remove(tx);
    }

    /** Seals the entry of one key. It opens an entry whether or not the key was private at its end. */
    private record KeySealer(TokenKeys keys, HsmObject key, SecureRandom random) implements Sealer {
        @Override
        public EntryKind.Sealing sealing() {
            return EntryKind.Sealing.TOKEN_KEY;
        }

        @Override
        public byte[] seal(StoreEntry<?> entry, byte[] plain) {
            try (SecretBytes sealing = derive(key.isPrivate())) {
                return Envelope.seal(sealing, new byte[0], plain, random);
            }
        }

        @Override
        public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
            try (SecretBytes ofPrivate = derive(true);
                    SecretBytes ofPublic = derive(false)) {
                return Envelope.tryOpen(ofPrivate, new byte[0], stored)
                        .or(() -> Envelope.tryOpen(ofPublic, new byte[0], stored));
            }
        }

        private SecretBytes derive(boolean isPrivate) {
            return DestroyedKeys.key(keys, isPrivate, "ferrohsm destroyed key", key.id());
        }
    }

    /** Leaves out a password, of which it would confirm guesses for ever, and a share. */
    private static byte[] digest(TokenKeys keys, HsmObject key) {
        try (SecretBytes digesting = key(keys, key.isPrivate(), "ferrohsm destroyed value", key.id())) {
            Binding all = Binding.of("ferrohsm destroyed secrets");
            if (!KmipKey.mayBePassword(key.attributes()) && !SharedKey.is(key.attributes())) {
                new TreeSet<>(key.secrets().types())
                        .forEach(type -> all.with(type).with(HmacSha256.ofSecret(digesting, key.secret(type))));
            }
            return HmacSha256.of(digesting, all.bytes());
        }
    }

    private static SecretBytes key(TokenKeys keys, boolean isPrivate, String purpose, UUID id) {
        return Hkdf.key(keys.forObjects(isPrivate), Binding.of(purpose).with(id));
    }
}
