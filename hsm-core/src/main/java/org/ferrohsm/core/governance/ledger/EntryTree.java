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

/** A hash tree of a token's own row and of its entries that {@linkplain EntryKind#isCovered are covered} (docs/spec/seal.md). */
final class EntryTree {
    /** Stands for the token's own row. No entry has this name. */
    static final String TOKEN_ROW = "";

    private static final byte[] NOTHING = new byte[0];

    private final HashTree tree = HashTree.remembering(EntryKind.ENTRY_PAGE);

    /**
     * Whether an entry is as the tree with this digest has it, or is missing in both.
     *
     * @throws HashTree.Broken if the tree has to be built again
     */
    boolean has(StoreReader tx, UUID token, byte[] digest, String name, Optional<byte[]> value) {
        return Arrays.equals(tree.get(tx, token, digest, key(name)).orElse(NOTHING), item(name, value));
    }

    /** Takes up an entry's new value, and returns the digest. A value that covers the same writes nothing. */
    byte[] put(StoreWriter tx, UUID token, byte[] digest, String name, Optional<byte[]> value) {
        if (has(tx, token, digest, name, value)) {
            return digest;
        }
        SortedMap<byte[], byte[]> items = HashTree.values();
        items.put(key(name), item(name, value));
        return tree.put(tx, token, digest, items);
    }

    /** The items of all that the store has. */
    static SortedMap<byte[], byte[]> items(StoreReader tx, UUID token, List<String> names) {
        SortedMap<byte[], byte[]> items = HashTree.values();
        items.put(key(TOKEN_ROW), item(TOKEN_ROW, stored(tx, token, TOKEN_ROW)));
        names.stream()
                .filter(name -> EntryKind.isCovered(token, name))
                .forEach(name -> items.put(key(name), item(name, stored(tx, token, name))));
        return items;
    }

    /** The digest of a tree with these items. It needs no page, so lost pages do not hide whether the entries are right. */
    byte[] digestOf(SortedMap<byte[], byte[]> items) {
        return tree.digestOf(items);
    }

    /** Replaces all pages, and returns the digest. */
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
