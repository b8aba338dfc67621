// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.seal.SealFields;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenRow;

/** The outer encryption of rows under one root key (docs/spec/seal.md). Under a store's first key, rows stay as they are. */
record OuterLayer(RootKey root) {
    /** 0xFE, "OL" and the format, 1. */
    private static final int MAGIC = 0xfe4f4c01;

    private static final int HEADER_LENGTH = 20;
    private static final int COLUMN_LENGTH = 16;

    boolean isTransparent() {
        return root.version() == 1;
    }

    /** Only a hint: a random value without an outer envelope can start with the same bytes. */
    static boolean looksWrapped(byte[] stored) {
        return stored.length >= HEADER_LENGTH + Envelope.OVERHEAD
                && ByteBuffer.wrap(stored).getInt() == MAGIC;
    }

    static Binding place(UUID scope, String name) {
        return Binding.of("ferrohsm outer entry").with(scope).with(name.getBytes(StandardCharsets.UTF_8));
    }

    static Binding place(TokenRow row) {
        return Binding.of("ferrohsm outer token").with(row.id()).with(row.slot());
    }

    private static Binding place(ObjectRow row, Map<IndexColumn, byte[]> outerColumns) {
        Binding place = Binding.of("ferrohsm outer object")
                .with(row.token())
                .with(row.id())
                .with(row.version())
                .with(row.isPrivate());
        for (IndexColumn column : IndexColumn.values()) {
            place.with(outerColumns.containsKey(column)).with(outerColumns.getOrDefault(column, new byte[0]));
        }
        return place;
    }

    byte[] wrap(Binding place, byte[] value, SecureRandom random) {
        if (isTransparent()) {
            return value;
        }
        // The salt gives each write its own key, since some entries change too often for random nonces alone.
        byte[] header = new byte[HEADER_LENGTH];
        random.nextBytes(header);
        ByteBuffer.wrap(header).putInt(MAGIC).putInt(root.version());
        try (SecretBytes key = key(header)) {
            byte[] envelope = Envelope.seal(key, place.bytes(), value, random);
            byte[] stored = Arrays.copyOf(header, HEADER_LENGTH + envelope.length);
            System.arraycopy(envelope, 0, stored, HEADER_LENGTH, envelope.length);
            return stored;
        }
    }

    /** Empty unless {@code stored} was written under this key for this place. */
    Optional<byte[]> unwrap(Binding place, byte[] stored) {
        if (isTransparent()) {
            return Optional.of(stored);
        }
        if (!looksWrapped(stored) || ByteBuffer.wrap(stored).getInt(Integer.BYTES) != root.version()) {
            return Optional.empty();
        }
        try (SecretBytes key = key(Arrays.copyOf(stored, HEADER_LENGTH))) {
            return Envelope.tryOpen(key, place.bytes(), Arrays.copyOfRange(stored, HEADER_LENGTH, stored.length));
        }
    }

    TokenRow wrap(TokenRow row, SecureRandom random) {
        return withBytes(row, wrap(place(row), row.sealed(), random));
    }

    Optional<TokenRow> unwrap(TokenRow stored) {
        return unwrap(place(stored), stored.sealed()).map(inner -> withBytes(stored, inner));
    }

    /** The inner columns go into the envelope: those of a private object cannot be recomputed without a PIN. */
    ObjectRow wrap(ObjectRow row, SecureRandom random) {
        if (isTransparent()) {
            return row;
        }
        List<byte[]> fields = new ArrayList<>(new TreeMap<>(row.indexes()).values());
        fields.add(row.sealed());
        Map<IndexColumn, byte[]> outer = columns(row.token(), row.indexes());
        return withBytes(row, wrap(place(row, outer), SealFields.join(fields.toArray(byte[][]::new)), random), outer);
    }

    Optional<ObjectRow> unwrap(ObjectRow stored) {
        if (isTransparent()) {
            return Optional.of(stored);
        }
        return unwrap(place(stored, stored.indexes()), stored.sealed())
                .map(ByteBuffer::wrap)
                .map(in -> {
                    Map<IndexColumn, byte[]> inner = new EnumMap<>(IndexColumn.class);
                    inner.putAll(stored.indexes());
                    inner.replaceAll((column, outer) -> field(in));
                    return withBytes(stored, field(in), inner);
                });
    }

    private static byte[] field(ByteBuffer authentic) {
        byte[] field = new byte[authentic.getInt()];
        authentic.get(field);
        return field;
    }

    /** The stored form of index columns. */
    Map<IndexColumn, byte[]> columns(UUID token, Map<IndexColumn, byte[]> inner) {
        if (isTransparent()) {
            return inner;
        }
        Map<IndexColumn, byte[]> outer = new EnumMap<>(IndexColumn.class);
        inner.forEach((column, value) -> outer.put(
                column,
                Arrays.copyOf(
                        mac(Binding.of("ferrohsm outer column").with(token).with(value)), COLUMN_LENGTH)));
        return outer;
    }

    /** Ties the log to a stage, so that the root entry of an earlier stage cannot be put back by itself. */
    byte[] headMac(long stage, byte[] head) {
        return mac(Binding.of("ferrohsm outer head").with(stage).with(head));
    }

    static TokenRow withBytes(TokenRow row, byte[] sealed) {
        return new TokenRow(row.id(), row.slot(), sealed);
    }

    static ObjectRow withBytes(ObjectRow row, byte[] sealed, Map<IndexColumn, byte[]> columns) {
        return new ObjectRow(row.token(), row.id(), row.version(), row.isPrivate(), sealed, columns);
    }

    private SecretBytes key(byte[] header) {
        return SecretBytes.adopt(mac(Binding.of("ferrohsm outer key").with(header)));
    }

    private byte[] mac(Binding message) {
        return HmacSha256.of(root.key(RootLabel.OUTER), message.bytes());
    }
}
