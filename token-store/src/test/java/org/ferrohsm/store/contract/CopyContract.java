// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreConflictException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

/** A store as the source and as the target of a copy. */
public interface CopyContract extends StoreFixture {
    @Test
    default void a_copy_there_and_back_keeps_every_row_and_retires_each_source() {
        TokenRow token = Samples.token(3);
        List<ObjectRow> objects = IntStream.range(0, 501)
                .mapToObj(i -> new ObjectRow(
                        token.id(),
                        UUID.randomUUID(),
                        i + 1,
                        i % 2 == 0,
                        new byte[i == 7 ? 20_000 : i],
                        Map.of(List.of(IndexColumn.values()).get(i % 5), Samples.bytes("index " + i))))
                .toList();
        try (TokenStore first = new MemoryStore();
                TokenStore last = new MemoryStore()) {
            StoreCopy.Contents original = first.write(writer -> {
                writer.putEntry(Scopes.STORE, "audit.head", Samples.bytes("head"));
                writer.insertToken(token);
                writer.putEntry(token.id(), "pins", Samples.bytes("pins"));
                writer.insertObjects(objects);
                LongStream.range(0, 600).forEach(seq -> writer.appendAudit(Samples.audit(seq)));
                writer.dropAudit(40);
                return StoreCopy.contents(writer);
            });
            assertEquals(new StoreCopy.Contents(1, 501, 560, original.digest()), StoreCopy.copy(first, store(), false));
            assertEquals(original, StoreCopy.copy(first, store(), false), "repeated after a crash");
            assertThrows(IllegalArgumentException.class, () -> StoreCopy.copy(store(), first, false));
            assertEquals(original, StoreCopy.copy(store(), last, false));

            List<UUID> order = new ArrayList<>();
            last.read(reader -> {
                reader.forEachObject(token.id(), row -> order.add(row.id()));
                assertArrayEquals(
                        Samples.bytes("head"),
                        reader.entry(Scopes.STORE, "audit.head").orElseThrow());
                assertEquals(Optional.empty(), StoreCopy.movedTo(reader));
                return true;
            });
            assertEquals(objects.stream().map(ObjectRow::id).toList(), order);
            assertEquals(Optional.of("memory"), store().read(StoreCopy::movedTo));
            assertTrue(store().read(reader -> reader.entry(Scopes.STORE, "audit.head"))
                    .isEmpty());
        }
    }

    @Test
    default void only_an_empty_log_can_start_at_a_later_number() {
        change(writer -> writer.startAudit(Samples.audit(7)));
        assertThrows(StoreConflictException.class, () -> change(writer -> writer.startAudit(Samples.audit(8))));
        assertEquals(OptionalLong.of(7), store().read(StoreReader::lastAudit));
    }
}
