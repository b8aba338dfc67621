// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NameLookupsTest {
    private static final List<InetAddress> ANSWER = List.of(InetAddress.getLoopbackAddress());

    private final Semaphore answers = new Semaphore(0);
    private final AtomicInteger asked = new AtomicInteger();
    private final NameLookups names = new NameLookups(host -> {
        asked.incrementAndGet();
        answers.acquireUninterruptibly();
        return ANSWER.toArray(InetAddress[]::new);
    });

    @AfterEach
    void endLookups() {
        answers.release(10);
    }

    @Test
    void a_lookup_that_hangs_ends_at_the_limit_and_its_answer_serves_a_later_call() throws UnknownHostException {
        for (int call = 0; call < 3; call++) {
            UnknownHostException late =
                    assertThrows(UnknownHostException.class, () -> names.addresses("node", after(Duration.ZERO)));
            assertEquals("the name server does not answer in time", late.getMessage());
        }
        answers.release();

        assertEquals(ANSWER, names.addresses("node", after(Duration.ofMinutes(1))));
        assertEquals(1, asked.get());
    }

    @Test
    void the_last_addresses_serve_while_the_name_server_hangs() throws UnknownHostException {
        answers.release();
        names.addresses("node", Deadline.never(System::nanoTime));

        assertEquals(ANSWER, names.addresses("node", after(Duration.ZERO)));
    }

    private static Deadline after(Duration time) {
        return Deadline.after(time, System::nanoTime);
    }
}
