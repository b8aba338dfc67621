// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a shell")
class PrivateDaemonLookupTest {
    @Test
    void a_finder_that_never_ends_is_killed_and_its_half_answer_is_not_used() throws Exception {
        Process finder = new ProcessBuilder("sh", "-c", "printf half; read -r never").start();

        assertEquals("", PrivateDaemonLookup.output(finder, Duration.ofMillis(10)));
        assertTrue(finder.waitFor(1, TimeUnit.MINUTES));
    }

    @Test
    void the_answer_of_a_finder_that_ends_is_read_whole() throws Exception {
        Process finder = new ProcessBuilder("sh", "-c", "printf socket; printf store").start();

        assertEquals("socketstore", PrivateDaemonLookup.output(finder, Duration.ofMinutes(1)));
    }
}
