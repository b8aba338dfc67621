// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerLogTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final ServerLog log = new ServerLog(Map.of(), new PrintStream(bytes, true, UTF_8), 40);

    private List<String> lines() {
        return bytes.toString(UTF_8).lines().toList();
    }

    @Test
    void a_bounded_log_says_once_that_it_is_full_and_messages_leave_room_for_traces() {
        for (int i = 0; i < 100; i++) {
            log.say("a message of some length");
        }
        assertTrue(log.trace("5f3a9c1e", List.of("error", "frame")));
        assertFalse(log.trace("5f3a9c1e", List.of("error", "frame")));
        assertFalse(log.trace("5f3a9c1e", List.of("error", "frame")));

        assertEquals(
                List.of(
                        "ferrohsm: a message of some length",
                        "ferrohsm: this log has no room for more messages: run `ferrohsm daemon --stop`",
                        "ferrohsm: error",
                        "ferrohsm: frame",
                        "ferrohsm: this log has no room for more traces: run `ferrohsm daemon --stop`"),
                lines());
    }

    @Test
    void a_message_cannot_begin_another_line() {
        log.say("one\ntwo");

        assertEquals(1, lines().size());
    }
}
