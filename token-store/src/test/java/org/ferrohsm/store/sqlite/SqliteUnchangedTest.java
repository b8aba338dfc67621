// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.ferrohsm.store.contract.Samples.bytes;
import static org.ferrohsm.store.contract.Samples.object;
import static org.ferrohsm.store.contract.Samples.token;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wrong "unchanged" would let a login or a key be used after it was taken away. */
class SqliteUnchangedTest {
    private static final String WATCHED = "watched";
    private static final TokenRow TOKEN = token(1);

    @TempDir
    Path folder;

    private SqliteStore store;

    @BeforeEach
    void open() {
        store = SqliteStore.open(folder.resolve("store.db"));
        change(store, writer -> writer.insertToken(TOKEN));
        change(store, SqliteUnchangedTest::putWatched);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void an_entry_is_unchanged_by_a_commit_of_objects_and_other_entries() {
        assertTrue(isUnchangedByOwn(writer -> {
            writer.insertObject(object(TOKEN));
            putOther(writer);
        }));
    }

    @Test
    void writing_or_removing_the_entry_is_a_change() {
        assertFalse(isUnchangedByOwn(SqliteUnchangedTest::putWatched));
        assertFalse(isUnchangedByOwn(writer -> writer.removeEntry(TOKEN.id(), WATCHED)));
    }

    @Test
    void adding_updating_or_deleting_a_token_is_a_change() {
        assertFalse(isUnchangedByOwn(writer -> writer.insertToken(token(2))));
        assertFalse(isUnchangedByOwn(writer -> writer.updateToken(TOKEN)));
        assertFalse(isUnchangedByOwn(writer -> writer.deleteToken(TOKEN.id())));
    }

    @Test
    void the_entry_is_not_overlooked_after_many_others() {
        assertFalse(isUnchangedByOwn(writer -> {
            for (int i = 0; i < 200; i++) {
                writer.putEntry(TOKEN.id(), "entry " + i, bytes("value"));
            }
            putWatched(writer);
        }));
    }

    @Test
    void a_write_that_was_undone_counts_as_a_change_in_the_next_commit() {
        assertThrows(
                UnsupportedOperationException.class,
                () -> change(store, writer -> {
                    putWatched(writer);
                    throw new UnsupportedOperationException("on purpose");
                }));

        assertFalse(isUnchangedByOwn(SqliteUnchangedTest::putOther));
    }

    @Test
    void a_commit_of_another_process_is_a_change_before_and_after_one_of_our_own() {
        try (SqliteStore other = SqliteStore.open(folder.resolve("store.db"))) {
            long start = store.revision();
            change(other, SqliteUnchangedTest::putWatched);
            change(store, SqliteUnchangedTest::putOther);
            long afterOwn = store.revision();
            assertFalse(store.isKnownUnchanged(start, afterOwn, WATCHED));

            change(other, SqliteUnchangedTest::putWatched);
            assertFalse(store.isKnownUnchanged(afterOwn, store.revision(), WATCHED));
        }
    }

    private boolean isUnchangedByOwn(Consumer<StoreWriter> work) {
        long before = store.revision();
        change(store, work);
        return store.isKnownUnchanged(before, store.revision(), WATCHED);
    }

    private static void putWatched(StoreWriter writer) {
        writer.putEntry(TOKEN.id(), WATCHED, bytes("value"));
    }

    private static void putOther(StoreWriter writer) {
        writer.putEntry(TOKEN.id(), "other", bytes("value"));
    }

    private static void change(TokenStore target, Consumer<StoreWriter> work) {
        target.write(writer -> {
            work.accept(writer);
            return true;
        });
    }
}
