// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/** The store's entry {@code root}: the seals, any one of which gives the root key (docs/spec/seal.md). */
public final class RootEntry {
    public static final int MAX_SEALS = 8;

    /** An upper bound for the encoded entry. */
    public static final int MAX_LENGTH = MAX_SEALS * (SealSlot.MAX_WRAPPED_KEY + 256);

    private static final byte WITH_SLOTS = 2;
    private static final byte ROTATED = 3;

    private final byte[] bytes;
    private final List<SealSlot> slots;

    /** The envelope of the earlier root keys; empty if there are none. */
    private final byte[] earlierKeys;

    private RootEntry(byte[] bytes, List<SealSlot> slots, byte[] earlierKeys) {
        this.earlierKeys = earlierKeys;
        this.bytes = bytes;
        this.slots = List.copyOf(slots);
    }

    /** The entry of a store that has its first root key. */
    public static RootEntry of(List<SealSlot> slots, RootKey root) {
        return of(slots, new byte[0], root);
    }

    /** This entry with other seals. */
    public RootEntry with(List<SealSlot> others, RootKey root) {
        return of(others, earlierKeys, root);
    }

    static RootEntry of(List<SealSlot> slots, byte[] earlierKeys, RootKey root) {
        boolean rotated = earlierKeys.length > 0;
        ByteBuffer out = ByteBuffer.allocate(MAX_LENGTH)
                .put(rotated ? ROTATED : WITH_SLOTS)
                .put((byte) slots.size());
        for (SealSlot slot : slots) {
            SealFields.put(out, slot.name().getBytes(StandardCharsets.US_ASCII));
            SealFields.put(out, slot.type().toString().getBytes(StandardCharsets.US_ASCII));
            SealFields.put(out, slot.wrappedKey());
            SealFields.put(out, slot.wrappedRoot());
        }
        if (rotated) {
            SealFields.put(out, earlierKeys);
        }
        out.put(HmacSha256.of(
                root.key(RootLabel.STATE),
                Binding.of("ferrohsm seals").with(SealFields.written(out)).bytes()));
        return new RootEntry(SealFields.written(out), slots, earlierKeys);
    }

    /**
     * Reads an entry, which is not authentic until it has been {@linkplain #verify verified}.
     *
     * @param location the store or backup, for messages
     * @throws HsmException DEVICE_ERROR
     */
    public static RootEntry parse(byte[] bytes, String location) {
        if (bytes.length < 2 || (bytes[0] != WITH_SLOTS && bytes[0] != ROTATED)) {
            WrappedRoot.parse(bytes, location);
            return new RootEntry(bytes, List.of(SealSlot.ofDefault(bytes)), new byte[0]);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).position(2);
        int count = bytes[1];
        Map<String, SealSlot> slots = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(count, MAX_SEALS); i++) {
            SealSlot slot = slot(in, location);
            slots.put(slot.name(), slot);
        }
        byte[] earlierKeys = bytes[0] == ROTATED ? SealFields.take(in) : new byte[0];
        if (count < 1
                || (bytes[0] == ROTATED && earlierKeys.length == 0)
                || slots.size() != count
                || in.remaining() != HmacSha256.LENGTH) {
            throw WrappedRoot.damaged(location);
        }
        return new RootEntry(bytes, List.copyOf(slots.values()), earlierKeys);
    }

    private static SealSlot slot(ByteBuffer in, String location) {
        try {
            SealSlot slot = new SealSlot(
                    SealSlot.requireName(new String(SealFields.take(in), StandardCharsets.US_ASCII)),
                    SealType.named(new String(SealFields.take(in), StandardCharsets.US_ASCII)),
                    SealFields.take(in),
                    SealFields.take(in));
            slot.root();
            return slot;
        } catch (HsmException e) {
            throw WrappedRoot.damaged(location);
        }
    }

    /**
     * Checks that the seals were written by somebody who had {@code root}. In format 1 only the seal key can show that.
     *
     * @throws HsmException DEVICE_ERROR
     */
    public void verify(RootKey root, String location) {
        if (!isOf(root)) {
            throw WrappedRoot.damaged(location);
        }
    }

    /** Whether {@link #verify} would succeed. */
    public boolean isOf(RootKey root) {
        return slots.get(0).root().storeId().equals(root.storeId())
                && version() == root.version()
                && (version() == RootKey.FIRST_VERSION) == (earlierKeys.length == 0)
                && (!hasMac() || MessageDigest.isEqual(bytes, with(slots, root).bytes));
    }

    /** The version of the root key. */
    public int version() {
        return slots.get(0).root().version();
    }

    public boolean isEncodedAs(byte[] stored) {
        return Arrays.equals(bytes, stored);
    }

    byte[] earlierKeys() {
        return earlierKeys;
    }

    /** Stores this entry in place of {@code expected}, or in an empty store if that is null; false if the store has another. */
    public boolean replace(StoreWriter tx, @Nullable RootEntry expected) {
        if (!Arrays.equals(RootKey.find(tx).orElse(null), expected == null ? null : expected.bytes)) {
            return false;
        }
        RootKey.ENTRY.put(tx, bytes);
        if (expected != null) {
            tx.erasesSecret();
        }
        return true;
    }

    /** False for format 1, whose damage only the seal key shows. */
    public boolean hasMac() {
        return bytes[0] == WITH_SLOTS || bytes[0] == ROTATED;
    }

    public boolean hasOnlyDefaultSeal() {
        return slots.size() == 1 && slots.get(0).name().equals(SealSlot.DEFAULT);
    }

    public List<SealSlot> slots() {
        return slots;
    }

    public Optional<SealSlot> slot(String name) {
        return slots.stream().filter(slot -> slot.name().equals(name)).findFirst();
    }

    public byte[] bytes() {
        return bytes.clone();
    }
}
