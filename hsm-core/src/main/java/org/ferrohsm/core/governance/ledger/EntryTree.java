// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.core.token.PinRow;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/**
 * The hash tree over a token's own row and its {@linkplain EntryKind#isCovered covered entries}, which are those on
 * which decisions depend (docs/spec/seal.md). Its pages are stored as entries too.
 */
final class EntryTree {
    /** The name under which the tree has the token's own row. No entry has this name. */
    static final String TOKEN_ROW = "";

    private static final byte[] NOTHING = new byte[0];

    private final HashTree tree = HashTree.remembering(EntryKind.ENTRY_PAGE);

    /**
     * Whether the tree with this digest has this value for an entry. An empty value matches if the tree lacks the
     * entry.
     *
     * @throws HashTree.Broken if the tree has to be rebuilt
     */
    boolean has(StoreReader tx, UUID token, byte[] digest, String name, Optional<byte[]> value) {
        return Arrays.equals(tree.get(tx, token, digest, key(name)).orElse(NOTHING), item(name, value));
    }

    /**
     * Sets or removes an entry's value in the tree, and returns the new digest. It writes nothing if the entry's hash
     * stays the same, as it does when only a counter of wrong PINs changes.
     */
    byte[] put(StoreWriter tx, UUID token, byte[] digest, String name, Optional<byte[]> value) {
        if (has(tx, token, digest, name, value)) {
            return digest;
        }
        SortedMap<byte[], byte[]> items = HashTree.values();
        items.put(key(name), item(name, value));
        return tree.put(tx, token, digest, items);
    }

    /**
     * Reads the token's row and the covered entries among {@code names}, and returns their keys and hashes for the
     * tree.
     */
    static SortedMap<byte[], byte[]> items(StoreReader tx, UUID token, List<String> names) {
        SortedMap<byte[], byte[]> items = HashTree.values();
        items.put(key(TOKEN_ROW), item(TOKEN_ROW, stored(tx, token, TOKEN_ROW)));
        names.stream()
                .filter(name -> EntryKind.isCovered(token, name))
                .forEach(name -> items.put(key(name), item(name, stored(tx, token, name))));
        return items;
    }

    /**
     * Computes the digest of a tree with these items. It reads no stored page, so the entries can be verified even if
     * pages are lost.
     */
    byte[] digestOf(SortedMap<byte[], byte[]> items) {
        return tree.digestOf(items);
    }

    /** Replaces the stored tree with one that has these items, and returns its digest. */
    byte[] build(StoreWriter tx, UUID token, SortedMap<byte[], byte[]> items) {
        tree.clear(tx, token);
        return tree.put(tx, token, NOTHING, items);
    }

    private static Optional<byte[]> stored(StoreReader tx, UUID token, String name) {
        return name.equals(TOKEN_ROW) ? tx.token(token).map(TokenRow::sealed) : tx.entry(token, name);
    }

    private static byte[] key(String name) {
        return Arrays.copyOf(HostJce.sha256().digest(name.getBytes(UTF_8)), HashTree.NAME);
    }

    private static byte[] item(String name, Optional<byte[]> value) {
        return value.map(bytes -> Binding.of("ferrohsm entry")
                        .with(name.getBytes(UTF_8))
                        .with(name.equals(EntryKind.PINS.entryName()) ? PinRow.withoutTries(bytes) : bytes)
                        .bytes())
                .map(bound -> Arrays.copyOf(HostJce.sha256().digest(bound), HashTree.DIGEST))
                .orElse(NOTHING);
    }
}
