// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryCodec;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.Sealer;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * A token's PINs as they are stored: in one entry under one MAC, so that no counter or PIN can be changed or removed alone.
 *
 * <p>Bytes: format (1); for SO, then USER: tries (4), length of the wrapped token key (4; 0 where there is no PIN), the
 * wrapped token key. Where somebody has a PIN by name the format is 2, and for each in the order of {@link Holder} there
 * follow: role (1; 1 for SO, 0 for USER), length of the name (1), the name, and the same. Then HMAC-SHA256 of the token and
 * all of that.
 */
public final class PinRow {

    private static final byte ROLES_ALONE = 1;
    private static final byte WITH_NAMES = 2;
    private static final EntryCodec<PinRow> CODEC = EntryCodec.binary(
            PinRow::encode,
            bytes -> bytes.length > 0 && (bytes[0] == ROLES_ALONE || bytes[0] == WITH_NAMES)
                    ? Optional.of(decode(bytes))
                    : Optional.empty());

    private final SortedMap<Holder, Pin> pins;

    /**
     * One holder's PIN.
     *
     * @param tries reserved since the last right one
     * @param wrapped the token key under the PIN; empty where there is none
     */
    record Pin(int tries, byte[] wrapped) {
        static final Pin NONE = new Pin(0, new byte[0]);

        boolean initialized() {
            return wrapped.length > 0;
        }

        Pin withTries(int number) {
            return new Pin(number, wrapped);
        }
    }

    private PinRow(SortedMap<Holder, Pin> pins) {
        this.pins = pins;
    }

    /** The row of a token that has no PIN yet. */
    static PinRow empty() {
        // Not Map.of: the first hash code of a record takes a tenth of a program's start.
        TreeMap<Holder, Pin> pins = new TreeMap<>();
        pins.put(Holder.SO, Pin.NONE);
        pins.put(Holder.USER, Pin.NONE);
        return new PinRow(pins);
    }

    /** @throws HsmException DEVICE_ERROR if the row is gone, changed or damaged */
    static PinRow read(StoreReader reader, UUID token, SecretBytes key) {
        StoreEntry<PinRow> entry = EntryKind.PINS.in(token).as(CODEC);
        return entry.get(reader, sealer(key, token))
                .orElseThrow(() -> Fault.DEVICE_ERROR.because((entry.exists(reader)
                                ? "the PINs of token " + token + " failed their integrity check"
                                : "token " + token + " has lost its PINs")
                        + ": the store has been changed or damaged; restore it from a backup"));
    }

    /** A stored row without its counters and its HMAC, which is what the log covers. A malformed one is returned whole, and so matches no digest. */
    public static byte[] withoutTries(byte[] stored) {
        try {
            Binding fields = Binding.of("ferrohsm pins without tries");
            decode(Arrays.copyOf(stored, stored.length - HmacSha256.LENGTH))
                    .pins
                    .forEach((holder, pin) -> fields.with(holder.role() == Role.SO)
                            .with(holder.name().getBytes(StandardCharsets.US_ASCII))
                            .with(pin.wrapped));
            return fields.bytes();
        } catch (RuntimeException malformed) {
            return stored;
        }
    }

    /** Fails with DEVICE_ERROR if a token's PINs are gone, changed or damaged. */
    public static void check(StoreReader tx, UUID token, RootKey root) {
        read(tx, token, root.key(RootLabel.STATE));
    }

    /** The same, also for the counts of wrong PINs of a daemon's users. */
    public static void checkWithTries(StoreReader tx, UUID token, RootKey root) {
        for (Holder holder : read(tx, token, root.key(RootLabel.STATE)).pins.keySet()) {
            new AccountTries(token, holder).of(tx, "");
        }
    }

    private static PinRow decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        PinRow row = empty();
        row.pins.put(Holder.SO, pin(in));
        row.pins.put(Holder.USER, pin(in));
        while (in.hasRemaining()) {
            Role role = in.get() == 1 ? Role.SO : Role.USER;
            byte[] name = new byte[in.get()];
            in.get(name);
            row.pins.put(new Holder(role, new String(name, StandardCharsets.US_ASCII)), pin(in));
        }
        return row;
    }

    private static Pin pin(ByteBuffer in) {
        int tries = in.getInt();
        byte[] wrapped = new byte[Math.min(in.getInt(), in.remaining())];
        in.get(wrapped);
        return new Pin(tries, wrapped);
    }

    void write(StoreWriter tx, UUID token, SecretBytes key) {
        EntryKind.PINS.in(token).as(CODEC).put(tx, sealer(key, token), this);
    }

    private byte[] encode() {
        int size = 1;
        for (Map.Entry<Holder, Pin> each : pins.entrySet()) {
            size += 2 + each.getKey().name().length() + 8 + each.getValue().wrapped.length;
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.put(named().isEmpty() ? ROLES_ALONE : WITH_NAMES);
        put(out, pin(Holder.SO));
        put(out, pin(Holder.USER));
        for (Holder holder : named()) {
            byte[] name = holder.name().getBytes(StandardCharsets.US_ASCII);
            out.put((byte) (holder.role() == Role.SO ? 1 : 0))
                    .put((byte) name.length)
                    .put(name);
            put(out, pin(holder));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void put(ByteBuffer out, Pin pin) {
        out.putInt(pin.tries).putInt(pin.wrapped.length).put(pin.wrapped);
    }

    SortedMap<Holder, Pin> pins() {
        return Collections.unmodifiableSortedMap(pins);
    }

    Pin pin(Holder holder) {
        return pins.getOrDefault(holder, Pin.NONE);
    }

    private List<Holder> named() {
        return pins.keySet().stream().filter(Holder::isNamed).toList();
    }

    PinRow with(Holder holder, Pin pin) {
        SortedMap<Holder, Pin> changed = new TreeMap<>(pins);
        changed.put(holder, pin);
        return new PinRow(changed);
    }

    PinRow without(Holder holder) {
        SortedMap<Holder, Pin> fewer = new TreeMap<>(pins);
        fewer.remove(holder);
        return new PinRow(fewer);
    }

    private static Sealer sealer(SecretBytes key, UUID token) {
        return new MacSealer(body -> HmacSha256.of(
                key, Binding.of("ferrohsm pins").with(token).with(body).bytes()));
    }
}
