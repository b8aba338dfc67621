// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import static org.ferrohsm.store.contract.Samples.token;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.fixture.Background;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteGroupCommitTest {
    @TempDir
    Path folder;

    private SqliteStore store;

    @BeforeEach
    void open() {
        store = SqliteStore.open(folder.resolve("store.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void sixteen_writers_share_one_commit_and_each_returns_after_it() {
        long before = store.revision();
        List<Background<Long>> group = group(Collections.nCopies(16, SqliteGroupCommitTest::add));

        group.forEach(writer -> assertEquals(before + 1, writer.get()));
        assertEquals(16, entries());
    }

    @Test
    void only_its_writers_see_a_group_before_the_commit_and_each_under_a_revision_of_its_own() {
        long before = store.revision();
        List<Long> seen = new ArrayList<>();
        Consumer<StoreWriter> look = writer -> {
            seen.add(store.revision());
            assertEquals(1, entries());
            assertEquals(0, new Background<>(this::entries).get());
            assertEquals(before, new Background<>(store::revision).get());
        };
        group(List.of(SqliteGroupCommitTest::add, look, look)).forEach(Background::get);

        assertTrue(seen.stream().allMatch(TokenStore::isUncommitted));
        assertNotEquals(seen.get(0), seen.get(1));
        assertFalse(store.isKnownUnchanged(seen.get(1), store.revision(), "other"));
    }

    @Test
    void a_commit_that_fails_fails_every_writer_even_one_that_only_read() {
        long before = store.revision();
        List<Background<Long>> group =
                group(List.of(SqliteGroupCommitTest::add, writer -> {}, SqliteGroupCommitTest::spoilCommit));

        group.forEach(writer -> assertThrows(StoreException.class, writer::get));
        assertNothingChangedAndWorkGoesOn(before);
    }

    @Test
    void a_full_store_fails_the_earlier_writers_but_not_the_later_ones() {
        List<Background<Long>> group =
                group(List.of(SqliteGroupCommitTest::add, SqliteGroupCommitTest::overflow, SqliteGroupCommitTest::add));

        for (Background<Long> writer : group.subList(0, 2)) {
            assertEquals(
                    StoreException.Kind.FULL,
                    assertThrows(StoreException.class, writer::get).kind());
        }
        group.get(2).get();
        assertEquals(1, entries());
    }

    @Test
    void a_writer_that_fails_after_a_large_deletion_leaves_nothing_half_done() {
        store.write(writer -> {
            writer.insertToken(token(1));
            return true;
        });
        long before = store.revision();
        List<Background<Long>> group = group(List.of(SqliteGroupCommitTest::add, writer -> {
            writer.deleteToken(writer.tokens().get(0).id());
            throw new UnsupportedOperationException("on purpose");
        }));

        group.forEach(writer -> assertThrows(StoreException.class, writer::get));
        assertEquals(1, store.read(reader -> reader.tokens()).size());
        assertNothingChangedAndWorkGoesOn(before);
    }

    @Test
    void closing_commits_the_open_group_first() {
        store.write(writer -> {
                    add(writer);
                    return new Background<>(() -> {
                                store.close();
                                return true;
                            })
                            .queued();
                })
                .get();

        open();
        assertEquals(1, entries());
    }

    /** Queues the writers in this order. Each yields the revision after its write. */
    private List<Background<Long>> group(List<Consumer<StoreWriter>> writers) {
        return store.write(blocking -> writers.stream()
                .map(work -> new Background<>(() -> write(work)).queued())
                .toList());
    }

    private long write(Consumer<StoreWriter> work) {
        store.write(writer -> {
            work.accept(writer);
            return true;
        });
        return store.revision();
    }

    private void assertNothingChangedAndWorkGoesOn(long before) {
        assertEquals(before, store.revision());
        assertEquals(0, entries());
        assertEquals(before + 1, write(SqliteGroupCommitTest::add));
    }

    private int entries() {
        return store.read(reader -> reader.entryNames(Scopes.STORE)).size();
    }

    private static void add(StoreWriter writer) {
        writer.putEntry(Scopes.STORE, "entry " + writer.entryNames(Scopes.STORE).size(), new byte[1]);
    }

    /** SQLite checks a deferred foreign key only when it commits. */
    private static void spoilCommit(StoreWriter writer) {
        Session session = ((SqliteWriter) writer).session();
        session.update("PRAGMA defer_foreign_keys = ON");
        session.update(
                "INSERT INTO object (token, id, version, private, sealed) VALUES (7, zeroblob(16), 1, 0, x'00')");
    }

    private static void overflow(StoreWriter writer) {
        ((SqliteWriter) writer).session().update("PRAGMA max_page_count = 100");
        writer.putEntry(Scopes.STORE, "large", new byte[1 << 20]);
    }
}
