// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class PollingInputTest {
    private static final long STEP = PollingInput.POLL_NANOS / 10;
    private static final long EARLY = PollingInput.POLL_NANOS / 2;
    private static final long NEVER = Long.MAX_VALUE / 2;

    private long now;
    private long arrival;

    /** Only asking it for an answer takes time. */
    private final InputStream socket = new InputStream() {
        @Override
        public int available() {
            now += STEP;
            return now >= arrival ? 1 : 0;
        }

        @Override
        public int read() {
            return 'x';
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            bytes[offset] = (byte) read();
            return 1;
        }
    };

    private final PollingInput input = new PollingInput(socket, () -> now);

    @Test
    void polling_ends_when_the_answer_arrives_or_its_time_is_up() throws IOException {
        assertEquals(EARLY, pollingFor(EARLY));
        assertEquals(PollingInput.POLL_NANOS, pollingFor(NEVER));
    }

    @Test
    void a_late_answer_now_and_then_does_not_stop_the_polling() throws IOException {
        for (int round = 0; round < 3; round++) {
            miss(PollingInput.MISSES - 1);
            assertTrue(polls(EARLY));
        }
    }

    @Test
    void a_distant_server_is_polled_once_after_each_pause() throws IOException {
        miss(PollingInput.MISSES);
        for (int round = 0; round < 3; round++) {
            pause();
            miss(1);
        }
    }

    @Test
    void polling_resumes_when_the_server_is_quick_again() throws IOException {
        miss(PollingInput.MISSES);
        pause();
        assertTrue(polls(EARLY));
        assertTrue(polls(EARLY));
    }

    private void miss(int times) throws IOException {
        for (int read = 0; read < times; read++) {
            assertTrue(polls(NEVER));
        }
    }

    private void pause() throws IOException {
        for (int read = 0; read < PollingInput.PAUSE; read++) {
            assertFalse(polls(NEVER));
        }
    }

    private boolean polls(long delay) throws IOException {
        return pollingFor(delay) > 0;
    }

    /** Reads an answer that arrives after {@code delay}, and returns how long that polled. */
    private long pollingFor(long delay) throws IOException {
        long start = now;
        arrival = start + delay;
        byte[] answer = new byte[1];
        assertEquals(1, input.read(answer));
        assertEquals('x', answer[0]);
        return now - start;
    }
}
