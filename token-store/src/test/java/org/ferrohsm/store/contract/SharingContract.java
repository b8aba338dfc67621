// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.fixture.Background;
import org.junit.jupiter.api.Test;

/** Two openers of one store. */
public interface SharingContract extends StoreFixture {
    @Test
    default void an_acknowledged_change_is_known_to_the_next_call_of_the_other_opener() {
        for (int slot = 0; slot < 10; slot++) {
            TokenRow token = Samples.token(slot);
            second().beginCall();
            long before = second().revision();
            second().endCall();
            change(writer -> writer.insertToken(token));
            second().beginCall();
            assertNotEquals(before, second().revision());
            assertTrue(second().read(reader -> reader.token(token.id())).isPresent());
            second().endCall();
        }
    }

    @Test
    default void within_a_call_a_writer_sees_the_revision_of_every_earlier_commit() {
        second().beginCall();
        long before = second().revision();
        change(writer -> writer.insertToken(Samples.token(1)));
        long locked = second().write(writer -> {
            writer.insertToken(Samples.token(2));
            return second().revision();
        });
        assertNotEquals(before, locked);
        assertNotEquals(locked, second().revision());
        second().endCall();
    }

    @Test
    default void a_lookup_sees_one_state_even_if_the_other_opener_commits_between_its_reads() {
        AtomicBoolean first = new AtomicBoolean(true);
        assertTrue(second().<Boolean>lookup(reader -> {
            boolean one = reader.entry(Scopes.STORE, "one").isPresent();
            if (first.getAndSet(false)) {
                new Background<>(() -> store().write(writer -> {
                            writer.putEntry(Scopes.STORE, "one", new byte[1]);
                            writer.putEntry(Scopes.STORE, "two", new byte[1]);
                            return true;
                        }))
                        .get();
            }
            return one == reader.entry(Scopes.STORE, "two").isPresent();
        }));
    }

    @Test
    default void writers_and_lookups_see_every_change_to_rows_that_they_have_read_before() {
        TokenRow token = Samples.token(1);
        ObjectRow object = Samples.object(token);
        Function<StoreReader, List<Object>> view = reader -> List.of(
                reader.token(token.id()).map(row -> Arrays.toString(row.sealed())),
                reader.entry(token.id(), "name").map(Arrays::toString),
                reader.objectVersion(token.id(), object.id()));
        List<Consumer<StoreWriter>> changes = List.of(
                writer -> writer.insertToken(token),
                writer -> writer.updateToken(new TokenRow(token.id(), 1, new byte[3])),
                writer -> writer.putEntry(token.id(), "name", new byte[1]),
                writer -> writer.removeEntry(token.id(), "name"),
                writer -> {
                    writer.putEntry(token.id(), "name", new byte[2]);
                    writer.entryNames(token.id());
                },
                writer -> writer.insertObject(object),
                writer -> writer.updateObject(Samples.next(object, "next")),
                writer -> writer.deleteObject(token.id(), object.id()),
                writer -> writer.insertObject(object),
                writer -> writer.deleteObjects(token.id()),
                writer -> writer.deleteToken(token.id()));
        for (Consumer<StoreWriter> change : changes) {
            List<Object> before = second().lookup(view);
            List<Object> after = store().write(writer -> {
                assertEquals(before, view.apply(writer));
                change.accept(writer);
                return view.apply(writer);
            });
            second().revision();
            assertNotEquals(before, after);
            assertEquals(after, second().read(view));
            assertEquals(after, second().lookup(view));
        }
    }

    @Test
    default void writers_of_both_openers_get_exactly_ten_of_ten_tries() {
        List<TokenStore> openers = List.of(store(), second());
        List<Boolean> granted = Background.all(
                40,
                i -> openers.get(i % 2).write(writer -> {
                    long used = writer.lastAudit().orElse(-1) + 1;
                    if (used < 10) {
                        writer.appendAudit(Samples.audit(used));
                    }
                    return used < 10;
                }));
        assertEquals(10, Collections.frequency(granted, true));
        assertEquals(OptionalLong.of(9), second().read(StoreReader::lastAudit));
    }

    @Test
    default void a_writer_that_fails_undoes_nothing_of_those_queued_with_it() {
        TokenRow first = Samples.token(1);
        List<Background<Long>> queue = new ArrayList<>();
        long before = store().revision();
        change(writer -> {
            writer.insertToken(first);
            writer.putEntry(Scopes.STORE, "first", new byte[0]);
            for (TokenRow token : List.of(first, Samples.token(2))) {
                queue.add(new Background<Long>(() -> store().write(next -> {
                            next.putEntry(Scopes.STORE, "slot " + token.slot(), new byte[0]);
                            assertTrue(next.entryNames(Scopes.STORE).contains("first"));
                            next.insertToken(token);
                            return store().revision();
                        }))
                        .queued());
            }
        });
        assertThrows(StoreConflictException.class, queue.get(0)::get);
        assertNotEquals(before, queue.get(1).get());
        assertEquals(List.of("first", "slot 2"), second().read(reader -> reader.entryNames(Scopes.STORE)));
    }
}
