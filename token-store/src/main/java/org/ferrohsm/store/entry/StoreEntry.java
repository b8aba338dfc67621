// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind.Sealing;

/**
 * One entry of a store, whether it exists or not. Features read and write entries only through this class, which refuses a sealing or
 * an encoding that the entry's {@link EntryKind} does not declare.
 *
 * @param <T> its content
 */
public final class StoreEntry<T> {
    private final EntryKind kind;
    private final UUID scope;
    private final String name;
    private final EntryCodec<T> codec;

    StoreEntry(EntryKind kind, UUID scope, String name, EntryCodec<T> codec) {
        this.kind = kind;
        this.scope = scope;
        this.name = name;
        this.codec = codec;
    }

    /** This entry, with content that {@code other} encodes. */
    public <U> StoreEntry<U> as(EntryCodec<U> other) {
        return new StoreEntry<>(kind, scope, name, other);
    }

    public EntryKind kind() {
        return kind;
    }

    /** The token that has it, or {@link org.ferrohsm.store.api.Scopes#STORE}. */
    public UUID scope() {
        return scope;
    }

    public String name() {
        return name;
    }

    /** Its name for {@link StoreReader#prefetch}. */
    public RowKey key() {
        return RowKey.entry(scope, name);
    }

    public boolean exists(StoreReader tx) {
        return stored(tx).isPresent();
    }

    /** Its bytes, neither opened nor decoded. They serve to notice a change. */
    public Optional<byte[]> stored(StoreReader tx) {
        return tx.entry(scope, name);
    }

    /** Reads an entry that needs no {@link Sealer}. */
    public Optional<T> get(StoreReader tx) {
        requireDeclared(withoutSealer());
        return stored(tx).flatMap(this::decode);
    }

    /** Reads a sealed entry. */
    public Optional<T> get(StoreReader tx, Sealer sealer) {
        return stored(tx).flatMap(bytes -> open(bytes, sealer));
    }

    /** Opens and decodes what {@link #stored} has returned. */
    public Optional<T> open(byte[] stored, Sealer sealer) {
        requireDeclared(sealer.sealing());
        return sealer.open(this, stored).flatMap(this::decode);
    }

    /** Gives the content of bytes that need no opening, or have been opened. */
    public Optional<T> decode(byte[] plain) {
        return codec.decoder().apply(plain);
    }

    /** Writes an entry that needs no {@link Sealer}. */
    public void put(StoreWriter tx, T content) {
        requireDeclared(withoutSealer());
        tx.putEntry(scope, name, codec.encoder().apply(content));
    }

    /** Seals and writes an entry, and returns the stored bytes. */
    public byte[] put(StoreWriter tx, Sealer sealer, T content) {
        byte[] sealed = seal(sealer, content);
        tx.putEntry(scope, name, sealed);
        return sealed;
    }

    /** Seals now and returns the write, so that large content is not sealed while the store is locked. */
    public Consumer<StoreWriter> prepare(Sealer sealer, T content) {
        byte[] sealed = seal(sealer, content);
        return tx -> tx.putEntry(scope, name, sealed);
    }

    private byte[] seal(Sealer sealer, T content) {
        requireDeclared(sealer.sealing());
        byte[] plain = codec.encoder().apply(content);
        try {
            return sealer.seal(this, plain);
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    /** Copies it from an earlier state of the same store, unless it exists. */
    public void copyIfAbsent(StoreReader source, StoreWriter tx) {
        if (!exists(tx)) {
            stored(source).ifPresent(bytes -> tx.putEntry(scope, name, bytes));
        }
    }

    public void remove(StoreWriter tx) {
        tx.removeEntry(scope, name);
    }

    /** What follows this entry's name in the names that begin with it. It reads all names in the scope. */
    public List<String> suffixes(StoreReader tx) {
        return tx.entryNames(scope).stream()
                .filter(each -> each.startsWith(name))
                .map(each -> each.substring(name.length()))
                .toList();
    }

    /** Removes all entries whose names begin with this one's. */
    public void removeByPrefix(StoreWriter tx) {
        suffixes(tx).forEach(suffix -> tx.removeEntry(scope, name + suffix));
    }

    private Sealing withoutSealer() {
        return kind.sealing() == Sealing.IN_FORMAT ? Sealing.IN_FORMAT : Sealing.NONE;
    }

    private void requireDeclared(Sealing sealing) {
        if (sealing != kind.sealing() || codec.encoding() != kind.encoding()) {
            throw new IllegalArgumentException(kind + " is declared with " + kind.sealing() + " and " + kind.encoding()
                    + ", but used with " + sealing + " and " + codec.encoding());
        }
    }
}
