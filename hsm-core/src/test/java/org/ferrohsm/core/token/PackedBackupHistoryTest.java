// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.Test;

class PackedBackupHistoryTest {
    @Test
    void what_a_later_release_has_packed_is_neither_read_nor_changed() {
        byte[] later = new byte[60];
        Arrays.fill(later, (byte) 1);
        later[0] = 2;
        try (TokenStore store = Stores.open("memory:")) {
            store.write(tx -> {
                for (int number = 1; number <= 3; number++) {
                    BackupHistory.add(tx, new UUID(0, number), number * 1000L);
                }
                tx.removeEntry(Scopes.STORE, "backups/2");
                List<String> unpacked = BackupHistory.having(tx, new UUID(0, 0));
                tx.putEntry(Scopes.STORE, "backups/packed", later);
                BackupHistory.pack(tx);
                assertArrayEquals(
                        later, tx.entry(Scopes.STORE, "backups/packed").orElseThrow());
                assertEquals(unpacked, BackupHistory.having(tx, new UUID(0, 0)));
                return true;
            });
        }
    }

    @Test
    void a_planted_entry_with_a_number_below_one_counts_as_missing() {
        try (TokenStore store = Stores.open("memory:")) {
            store.write(tx -> {
                BackupHistory.add(tx, new UUID(0, 1), 1000);
                BackupHistory.pack(tx);
                byte[] planted = tx.entry(Scopes.STORE, "backups").orElseThrow();
                Arrays.fill(planted, 1, 1 + Integer.BYTES, (byte) 0);
                tx.putEntry(Scopes.STORE, "backups", planted);
                assertEquals(List.of(), BackupHistory.having(tx, new UUID(0, 0)));
                return true;
            });
        }
    }

    @Test
    void packing_leaves_two_entries_that_name_the_same_backups() {
        UUID ofUnknownAge = new UUID(0, 0);
        try (TokenStore store = Stores.open("memory:")) {
            store.write(tx -> {
                for (int number = 1; number <= 15; number++) {
                    BackupHistory.add(tx, new UUID(0, number), number * 1000L);
                    if (number % 5 == 0) {
                        List<String> before = BackupHistory.having(tx, ofUnknownAge);
                        BackupHistory.pack(tx);
                        assertEquals(number, before.size());
                        assertEquals(before, BackupHistory.having(tx, ofUnknownAge));
                        assertEquals(List.of("backups", "backups/packed"), tx.entryNames(Scopes.STORE));
                    }
                }
                return true;
            });
        }
    }
}
