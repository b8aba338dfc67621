// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.LogKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.jspecify.annotations.Nullable;

/** A store's root key, which each of its seals wraps, and the keys derived from it. */
public final class RootKey implements AutoCloseable {
    /** Holds the {@link RootEntry}. */
    static final StoreEntry<byte[]> ENTRY = EntryKind.ROOT.inStore();

    private static final int LENGTH = 32;
    static final int FIRST_VERSION = 1;

    private final UUID storeId;
    private final int version;
    private final SecretBytes root;
    private final Map<RootLabel, SecretBytes> keys = new EnumMap<>(RootLabel.class);

    /** The key of the seal that people opened to get this one. They cannot be asked again when the root key is rotated. */
    private @Nullable SealKey enteredKey;

    RootKey(UUID storeId, int version, SecretBytes root) {
        this.storeId = storeId;
        this.version = version;
        this.root = root.copy();
        for (RootLabel label : RootLabel.values()) {
            keys.put(label, Hkdf.key(root, Binding.of(label.purpose()).with(storeId)));
        }
    }

    /**
     * Opens the store's root key; an empty store gets one. A seal key is made only for a store that has no root key yet.
     * Processes that do this at once agree.
     *
     * @throws org.ferrohsm.core.fault.HsmException GENERAL_ERROR if the seal key is missing or another store's;
     *     DEVICE_ERROR if the root key has been changed, damaged or removed
     * @throws org.ferrohsm.store.api.StoreException if the store cannot be read or written
     */
    public static RootKey open(TokenStore store, SealKeySource source, SecureRandom random) {
        return unwrap(findOrCreate(store, source, random), source, store.location());
    }

    static byte[] findOrCreate(TokenStore store, SealKeySource source, SecureRandom random) {
        Optional<byte[]> entry = store.read(RootKey::find);
        if (entry.isPresent()) {
            return entry.get();
        }
        try (SealKey seal = source.loadOrCreate(random)) {
            return store.write(tx -> find(tx).orElseGet(() -> {
                byte[] made = create(seal, random);
                ENTRY.put(tx, made);
                return made;
            }));
        }
    }

    /**
     * Opens a root key that was taken along with what is sealed under it.
     *
     * @param entry what {@link #wrapped} gave
     * @param location where it is now, for messages
     * @throws org.ferrohsm.core.fault.HsmException as {@link #open}
     */
    public static RootKey unwrap(byte[] entry, SealKeySource source, String location) {
        return source.open(RootEntry.parse(entry, location), location);
    }

    /** The root key for a new store. */
    public static RootKey generate(SecureRandom random) {
        UUID storeId = new UUID(random.nextLong(), random.nextLong());
        try (SecretBytes root = SecretBytes.random(LENGTH, random)) {
            return new RootKey(storeId, FIRST_VERSION, root);
        }
    }

    /** A new random key for the same store. */
    public RootKey successor(SecureRandom random) {
        try (SecretBytes next = SecretBytes.random(LENGTH, random)) {
            return new RootKey(storeId, Math.addExact(version, 1), next);
        }
    }

    /** A copy that is wiped separately. */
    public RootKey copy() {
        RootKey copy = new RootKey(storeId, version, root);
        return enteredKey == null ? copy : copy.remembering(enteredKey);
    }

    RootKey remembering(SealKey entered) {
        enteredKey = new SealKey(entered.bytes().copy(), entered.origin());
        return this;
    }

    Optional<SealKey> enteredKey() {
        return Optional.ofNullable(enteredKey);
    }

    SecretBytes secret() {
        return root;
    }

    /** Returns this key if it {@linkplain RootEntry#verify verifies} the entry that it came from, and otherwise wipes it. */
    public RootKey verifying(RootEntry entry, String location) {
        try {
            entry.verify(this, location);
            return this;
        } catch (HsmException e) {
            close();
            throw e;
        }
    }

    /** A store's root key as it rests, under the seal key. */
    public static byte[] wrapped(StoreReader reader) {
        return find(reader).orElseThrow(() -> Fault.DEVICE_ERROR.because("the store has no root key"));
    }

    /** The store's identity, the same for life. */
    public UUID storeId() {
        return storeId;
    }

    /** Counts the root keys that this store has had; the first is 1. */
    public int version() {
        return version;
    }

    /** Identifies this key without revealing it, for {@code seal.root}. */
    public String fingerprint() {
        try (SecretBytes derived = Hkdf.key(key(RootLabel.STATE), Binding.of("ferrohsm root fingerprint"))) {
            return derived.use(HexFormat.of()::formatHex);
        }
    }

    /** The MAC of a message, its parts one after the other, under the key for the store's state. */
    public byte[] stateMac(byte[]... parts) {
        return HmacSha256.of(key(RootLabel.STATE), parts);
    }

    /** Computes {@link #stateMac} faster for many messages; the caller closes it. */
    public HmacSha256 stateMacs() {
        return HmacSha256.keyed(key(RootLabel.STATE));
    }

    /** The MAC of a message under a key that is derived for {@code purpose} alone. */
    public byte[] mac(Binding purpose, byte[] message) {
        try (SecretBytes key = Hkdf.key(key(RootLabel.STATE), purpose)) {
            return HmacSha256.of(key, message);
        }
    }

    /** The key for the audit log's entries, which works until this is closed. */
    public LogKey logKey() {
        return new LogKey(key(RootLabel.AUDIT));
    }

    /** A derived key of 32 bytes, lent: it is wiped when this is closed. */
    public SecretBytes key(RootLabel label) {
        SecretBytes key = keys.get(label);
        if (key == null) {
            throw new IllegalStateException("no key for " + label);
        }
        return key;
    }

    /** Wipes the keys. */
    @Override
    public void close() {
        root.close();
        keys.values().forEach(SecretBytes::close);
        if (enteredKey != null) {
            enteredKey.close();
        }
    }

    /** Like {@link #wrapped}, but empty for a new store. */
    public static Optional<byte[]> find(StoreReader reader) {
        Optional<byte[]> entry = ENTRY.get(reader);
        if (entry.isEmpty() && (!reader.tokens().isEmpty() || reader.lastAudit().isPresent())) {
            throw Fault.DEVICE_ERROR.because(
                    "the store has tokens or audit records but its root key is gone: restore it from a backup");
        }
        return entry;
    }

    private static byte[] create(SealKey seal, SecureRandom random) {
        try (RootKey root = generate(random)) {
            return RootEntry.of(List.of(SealSlot.ofDefault(root.wrap(seal, random))), root)
                    .bytes();
        }
    }

    byte[] wrap(SealKey seal, SecureRandom random) {
        return WrappedRoot.wrap(storeId, version, root, seal, random);
    }

    static RootKey unwrap(byte[] entry, SealKey seal, String location) {
        WrappedRoot wrapped = WrappedRoot.parse(entry, location);
        try (SecretBytes root = wrapped.unwrap(seal, location)) {
            return new RootKey(wrapped.storeId(), wrapped.version(), root);
        }
    }
}
