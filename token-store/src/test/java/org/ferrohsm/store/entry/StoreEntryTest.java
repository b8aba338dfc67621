// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.entry.EntryKind.Sealing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StoreEntryTest {
    private static final StoreEntry<byte[]> SEALED = EntryKind.LOG_SUMMARY.inStore();

    private final TokenStore store = Stores.open("memory:");

    /** Stores the content as it is, and remembers the array that it was given. */
    private static final class Recording implements Sealer {
        private final Sealing sealing;
        private byte[] given = {};

        Recording(Sealing sealing) {
            this.sealing = sealing;
        }

        @Override
        public Sealing sealing() {
            return sealing;
        }

        @Override
        public byte[] seal(StoreEntry<?> entry, byte[] plain) {
            given = plain;
            return plain.clone();
        }

        @Override
        public Optional<byte[]> open(StoreEntry<?> entry, byte[] stored) {
            return Optional.of(stored);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void an_entry_is_not_written_with_another_sealing_or_encoding_than_its_kind_declares() {
        List<Consumer<StoreWriter>> wrong = List.of(
                tx -> SEALED.put(tx, new byte[1]),
                tx -> SEALED.put(tx, new Recording(Sealing.MAC), new byte[1]),
                tx -> SEALED.as(EntryCodec.TEXT).put(tx, new Recording(Sealing.LOG_KEY), "text"),
                tx -> EntryKind.CHECKPOINT.inStore().put(tx, new byte[1]),
                tx -> EntryKind.LOGIN_MARK.inStore("user/").put(tx, new byte[1]),
                tx -> EntryKind.BACKUP.inStore().put(tx, new byte[1]));

        wrong.forEach(write -> assertThrows(IllegalArgumentException.class, () -> change(write)));
        assertEquals(List.of(), store.read(tx -> tx.entryNames(Scopes.STORE)));
    }

    @Test
    void a_sealed_entry_is_not_read_without_its_sealer() {
        change(tx -> SEALED.put(tx, new Recording(Sealing.LOG_KEY), new byte[1]));

        assertThrows(IllegalArgumentException.class, () -> store.read(SEALED::get));
    }

    @Test
    void the_encoded_content_is_wiped_after_sealing_and_the_callers_is_not() {
        Recording sealer = new Recording(Sealing.LOG_KEY);
        byte[] content = {1, 2};

        change(tx -> SEALED.put(tx, sealer, content));

        assertArrayEquals(new byte[2], sealer.given);
        assertArrayEquals(new byte[] {1, 2}, content);
        assertArrayEquals(content, store.read(tx -> SEALED.get(tx, sealer)).orElseThrow());
    }

    private void change(Consumer<StoreWriter> change) {
        store.write(tx -> {
            change.accept(tx);
            return true;
        });
    }
}
