// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandlesTest {
    private final Handles handles = new Handles(new HandleSource(new SecureRandom()));

    /** Few objects crowd the smallest table. Many make it grow, and shrink again at each logout. */
    @ParameterizedTest
    @ValueSource(ints = {12, 3000})
    void random_changes_leave_the_same_handles_as_in_a_map(int objects) {
        Random random = new Random(objects);
        Map<ObjectRef, Long> expected = new HashMap<>();
        Set<Long> given = new HashSet<>();
        for (int step = 1; step <= 50_000; step++) {
            ObjectRef object = object(random.nextInt(objects));
            if (random.nextInt(3) == 0) {
                handles.forget(object.id());
                expected.remove(object);
            } else {
                long handle = handles.of(object);
                Long before = expected.put(object, handle);
                assertTrue(before == null ? given.add(handle) : before == handle);
            }
            if (step % 10_000 == 0) {
                assertKnown(expected, given);
                handles.forgetPrivate();
                expected.keySet().removeIf(ObjectRef::isPrivate);
                assertKnown(expected, given);
            }
        }
    }

    @Test
    void a_number_that_differs_from_a_handle_in_one_bit_means_nothing() {
        long handle = handles.of(object(1));
        assertNull(handles.object(0));
        for (int bit = 0; bit < Long.SIZE; bit++) {
            assertNull(handles.object(handle ^ (1L << bit)));
        }
    }

    @Test
    void handles_keep_their_objects_while_another_thread_adds_and_removes_others() {
        List<Long> kept =
                IntStream.range(0, 8).mapToObj(i -> handles.of(object(i))).toList();
        CompletableFuture<?> changes = CompletableFuture.runAsync(() -> {
            for (int round = 0; round < 5000; round++) {
                IntStream.range(100, 200).forEach(i -> handles.of(object(i)));
                IntStream.range(100, 200).forEach(i -> handles.forget(object(i).id()));
            }
        });
        while (!changes.isDone()) {
            for (int i = 0; i < kept.size(); i++) {
                assertEquals(object(i), handles.object(kept.get(i)));
                assertEquals(kept.get(i), handles.of(object(i)));
            }
        }
        changes.join();
    }

    private void assertKnown(Map<ObjectRef, Long> expected, Set<Long> given) {
        expected.forEach((object, handle) -> assertEquals(object, handles.object(handle)));
        assertEquals(
                expected.size(),
                given.stream().filter(handle -> handles.object(handle) != null).count());
    }

    /** Seven in eight are private. */
    private static ObjectRef object(int number) {
        return new ObjectRef(new UUID(number % 2, number / 2), number % 3 == 0, number % 8 != 0);
    }
}
