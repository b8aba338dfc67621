// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
    private static final int MIB = 1 << 20;

    /** 36 MiB of buffers, and 40 MiB of working memory. */
    private final Capacity capacity = new Capacity(512, 120 * MIB);

    @Test
    void each_greedy_client_leaves_half_of_the_buffers_that_it_found() {
        for (int mib : List.of(18, 9, 4)) {
            RequestMemory memory = new RequestMemory(capacity.newClient(), false);
            memory.hold((long) mib * MIB);
            assertEquals(
                    429, assertThrows(Problem.class, () -> memory.hold(MIB)).status());
        }
    }

    @Test
    void a_small_call_without_a_client_passes_while_all_working_memory_is_taken() {
        new RequestMemory(capacity.newClient(), false).work(40 * MIB);
        assertDoesNotThrow(() -> new RequestMemory(capacity.newAnonymous(), false).work(Json.memoryFor(300)));
    }

    @Test
    void a_call_waits_for_its_own_clients_working_memory_and_another_clients_does_not() throws InterruptedException {
        Account greedy = capacity.newClient();
        RequestMemory first = new RequestMemory(greedy, true);
        first.work(0);
        List<String> order = new ArrayList<>();
        Thread second = new Thread(() -> {
            new RequestMemory(greedy, true).work(0);
            order.add("greedy");
        });
        second.start();
        while (second.isAlive() && second.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        new RequestMemory(capacity.newClient(), true).work(0);
        order.add("modest");
        first.rest();
        second.join();
        assertEquals(List.of("modest", "greedy"), order);
    }
}
