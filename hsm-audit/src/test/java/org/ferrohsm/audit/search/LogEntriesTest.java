// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.search;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import org.ferrohsm.audit.log.LogEntries;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogEntriesTest {
    private static final StoreEntry<byte[]> CHECKPOINT_KEYS = EntryKind.CHECKPOINT_KEYS.inStore();

    @Test
    void the_keys_that_sign_checkpoints_can_be_neither_read_nor_replaced(@TempDir Path folder) {
        try (WrittenLog log = new WrittenLog(folder)) {
            LogEntries entries = new LogEntries(log.settings.key(), log.settings.random());

            assertThrows(IllegalArgumentException.class, () -> log.store.read(tx -> entries.load(tx, CHECKPOINT_KEYS)));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> log.store.write(tx -> {
                        entries.save(tx, CHECKPOINT_KEYS, new byte[1]);
                        return true;
                    }));
        }
    }
}
