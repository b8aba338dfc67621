// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import java.security.SecureRandom;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/** Somebody who can write the database and also, which nobody should, open and seal single rows of a token's governance. */
public final class Forger {
    private final TokenStore store;
    private final UUID token;
    private final RowSealer sealer;

    public Forger(TokenStore store, RootKey root, UUID token) {
        this.store = store;
        this.token = token;
        this.sealer = new RowSealer(root, new SecureRandom());
    }

    /** What a row says. */
    public byte[] open(String name) {
        return sealer.open(token, name, stored(name));
    }

    /** A row as it is stored. */
    public byte[] stored(String name) {
        return store.read(tx -> tx.entry(token, RowSealer.entryName(name))).orElseThrow();
    }

    /** Stores a row that says something else. */
    public void seal(String name, byte[] plain) {
        String entry = RowSealer.entryName(name);
        EntryKind kind = EntryKind.of(token, entry).orElseThrow();
        int star = kind.pattern().indexOf('*');
        StoreEntry<byte[]> row = star < 0 ? kind.in(token) : kind.in(token, entry.substring(star));
        store.write(tx -> {
            tx.putEntry(token, entry, sealer.seal(row, plain));
            return true;
        });
    }
}
