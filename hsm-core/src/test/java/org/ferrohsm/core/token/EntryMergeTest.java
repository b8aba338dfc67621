// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.Test;

class EntryMergeTest {
    private static final UUID TOKEN = new UUID(1, 1);

    private final SecureRandom random = new SecureRandom();
    private final KeyBindings bindings = new KeyBindings(RootKey.generate(random), random);

    @Test
    void a_planted_entry_that_ends_in_a_values_name_leaves_that_values_entry_alone() {
        try (TokenStore base = store();
                TokenStore ours = store();
                TokenStore theirs = store()) {
            suspend(ours, "value");
            // A salvage replaces a planted entry by one that is sealed correctly.
            suspend(theirs, "planted/value");
            byte[] suspended = entry(ours, "key/value").orElseThrow();

            base.read(before -> theirs.read(other -> ours.write(tx -> {
                new EntryMerge(new Sides(TOKEN, tx, other, Optional.of(before)), bindings, false).apply(tx);
                return true;
            })));

            assertArrayEquals(suspended, entry(ours, "key/value").orElseThrow());
            assertTrue(entry(ours, "key/planted/value").isPresent());
        }
    }

    private static TokenStore store() {
        TokenStore store = Stores.open("memory:");
        store.write(tx -> {
            tx.insertToken(new TokenRow(TOKEN, 0, new byte[1]));
            return true;
        });
        return store;
    }

    private void suspend(TokenStore store, String value) {
        store.write(tx -> {
            bindings.replaceDamaged(tx, TOKEN, value, 1000);
            return true;
        });
    }

    private static Optional<byte[]> entry(TokenStore store, String name) {
        return store.read(tx -> tx.entry(TOKEN, name));
    }
}
