// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import static org.ferrohsm.audit.failure.BoundedFailureLog.CHANGES_PER_PERIOD;
import static org.ferrohsm.audit.failure.BoundedFailureLog.LONGEST_MESSAGE;
import static org.ferrohsm.audit.failure.BoundedFailureLog.MOST_REMEMBERED;
import static org.ferrohsm.audit.failure.BoundedFailureLog.NEW_PER_MINUTE;
import static org.ferrohsm.audit.failure.BoundedFailureLog.PERIOD;
import static org.ferrohsm.audit.failure.BoundedFailureLog.TRACE_LASTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BoundedFailureLogTest {
    private final List<String> lines = new ArrayList<>();
    private long nanos;
    private boolean hasRoom = true;
    private boolean hasMemory = true;

    private final BoundedFailureLog log = new BoundedFailureLog(
            new BoundedFailureLog.Output() {
                @Override
                public void say(String line) {
                    if (!hasMemory) {
                        throw new OutOfMemoryError();
                    }
                    lines.add(line);
                }

                @Override
                public boolean trace(String id, List<String> trace) {
                    if (hasRoom) {
                        trace.forEach(this::say);
                    }
                    return hasRoom;
                }
            },
            () -> nanos);

    private static Throwable bug(int line) {
        Throwable bug = new NumberFormatException("pin-4711");
        bug.setStackTrace(new StackTraceElement[] {new StackTraceElement("Parser", "read", "Parser.java", line)});
        return bug;
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private long linesWith(String words) {
        return lines.stream().filter(line -> line.contains(words)).count();
    }

    @Test
    void an_error_is_written_once_and_its_repeats_are_counted() {
        String told = log.unexpected("C_Sign", bug(1));
        for (int i = 0; i < 999; i++) {
            assertEquals(told, log.unexpected("C_Sign", bug(1)));
        }
        pass(PERIOD);
        log.unexpected("C_Sign", bug(1));
        log.unexpected("C_Sign", bug(1));
        log.close();

        assertEquals(
                List.of(
                        told + " in C_Sign",
                        "    at Parser.read(Parser.java:1)",
                        told + " has happened 1000 more times",
                        told + " has happened 1 more time"),
                lines);
    }

    @Test
    void the_frames_are_written_again_after_a_day() {
        log.unexpected("C_Sign", bug(1));
        pass(TRACE_LASTS);
        log.unexpected("C_Sign", bug(1));

        assertEquals(2, linesWith("Parser.java:1"));
    }

    @Test
    void frequent_failures_do_not_hide_a_new_one() {
        for (int i = 0; i < 1000; i++) {
            log.unexpected("C_Sign", bug(1));
            log.notice("limit " + i);
            log.failed("the anchor", new IOException("attempt " + i));
        }
        lines.clear();

        String told = log.unexpected("C_Login", bug(2));
        log.failed("the backup", new IOException("away"));

        assertEquals(
                List.of(told + " in C_Login", "    at Parser.read(Parser.java:2)", "the backup failed: away"), lines);
    }

    @Test
    void a_flood_of_different_errors_is_bounded_and_every_id_is_in_the_log() {
        for (int i = 0; i < 1000; i++) {
            assertEquals(1, linesWith(log.unexpected("C_Sign", bug(i))));
        }
        assertEquals(2 * NEW_PER_MINUTE + 1, lines.size());

        pass(Duration.ofMinutes(1));
        log.unexpected("C_Sign", bug(999));
        log.close();

        assertEquals(1, linesWith("Parser.java:999"));
        assertEquals(1, linesWith("00000000 (too many to log) has happened " + (999 - NEW_PER_MINUTE) + " more"));
    }

    @Test
    void an_error_whose_trace_has_no_room_gets_an_id_that_is_in_the_log() {
        hasRoom = false;

        String told = log.unexpected("C_Sign", bug(1));

        assertEquals(List.of(told + " in C_Sign"), lines);
    }

    @Test
    void the_oldest_error_is_forgotten_with_its_count_and_written_again_when_it_returns() {
        String told = log.unexpected("C_Sign", bug(0));
        log.unexpected("C_Sign", bug(0));
        for (int i = 1; i <= MOST_REMEMBERED; i++) {
            pass(Duration.ofMinutes(1));
            log.unexpected("C_Sign", bug(i));
        }
        log.unexpected("C_Sign", bug(0));

        assertEquals(1, linesWith(told + " has happened 1 more time"));
        assertEquals(2, linesWith(told + " in C_Sign"));
    }

    @Test
    void background_work_is_logged_when_it_begins_to_fail_changes_and_recovers() {
        log.succeeded("the anchor");
        for (String problem : List.of("away", "away", "away", "refused")) {
            assertEquals(problem, log.failed("the anchor", new IOException(problem)));
        }
        log.succeeded("the anchor");
        log.succeeded("the anchor");

        assertEquals(
                List.of(
                        "the anchor failed: away",
                        "the anchor failed: refused (failures since its last line: 2)",
                        "the anchor works again"),
                lines);
    }

    @Test
    void work_that_keeps_failing_and_recovering_is_bounded() {
        for (int i = 0; i < 1000; i++) {
            log.failed("the anchor", new IOException("away"));
            log.succeeded("the anchor");
        }
        assertEquals(2 * CHANGES_PER_PERIOD, lines.size());

        pass(PERIOD);
        log.failed("the anchor", new IOException("away"));

        assertEquals(1, linesWith("away (failures since its last line: " + (1000 - CHANGES_PER_PERIOD) + ")"));
    }

    @Test
    void a_bug_in_background_work_leaves_its_frames_and_not_its_message() {
        String told = log.failed("the backup", bug(1));

        assertEquals(
                List.of(told + " in the backup", "    at Parser.read(Parser.java:1)", "the backup failed: " + told),
                lines);
        assertFalse(told.contains("pin-4711"), told);
    }

    @Test
    void urls_are_cut_to_their_hosts_and_long_messages_are_cut() {
        log.failed(
                "the anchor https://token@git.example/a", new IOException("https://u:pw@git.example/a?key=k is away"));
        log.notice("postgresql://db.example/hsm?password=pw is away");
        log.notice("x".repeat(1 << 20));

        assertEquals(
                List.of(
                        "the anchor https://git.example failed: https://git.example is away",
                        "postgresql://db.example is away",
                        "x".repeat(LONGEST_MESSAGE)),
                lines);
    }

    @Test
    void different_notices_are_bounded() {
        for (int i = 0; i < 1000; i++) {
            log.notice("limit " + i);
        }

        assertEquals(NEW_PER_MINUTE, lines.size());
    }

    @Test
    void logging_without_memory_throws_nothing_and_the_next_attempt_is_written() {
        log.failed("the anchor", new IOException("away"));
        hasMemory = false;
        assertTrue(log.unexpected("C_Sign", bug(1)).startsWith(UnexpectedFailure.PREFIX));
        assertTrue(log.failed("the backup", bug(1)).startsWith(UnexpectedFailure.PREFIX));
        assertEquals(Optional.empty(), log.ifUnexpected("C_Sign", bug(1)));
        log.notice("full");
        log.succeeded("the anchor");

        hasMemory = true;
        log.unexpected("C_Sign", bug(1));

        assertEquals(1, linesWith("Parser.java:1"));
    }
}
