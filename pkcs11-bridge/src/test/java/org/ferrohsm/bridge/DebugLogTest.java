// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.ferrohsm.audit.failure.BoundedFailureLog;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.internal.MalformedMessageException;
import org.junit.jupiter.api.Test;

class DebugLogTest {
    private static String said(Map<String, String> environment, Throwable reason) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DebugLog log = new DebugLog(environment, new PrintStream(bytes, true, StandardCharsets.UTF_8));
        log.failed("C_Sign", "CKR_X", reason);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static DebugLog ofDaemon(Map<String, String> environment, ByteArrayOutputStream bytes) {
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        BoundedFailureLog.Output output = new BoundedFailureLog.Output() {
            @Override
            public void say(String line) {
                stream.println("ferrohsm: " + line);
            }

            @Override
            public boolean trace(String id, List<String> lines) {
                lines.forEach(this::say);
                return true;
            }
        };
        return DebugLog.ofDaemon(environment, output::say, new BoundedFailureLog(output, () -> 0));
    }

    @Test
    void a_bug_that_the_core_has_wrapped_gets_an_id_and_keeps_its_message_from_a_daemons_debug_lines() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DebugLog log = ofDaemon(Map.of("FERROHSM_DEBUG", "1"), bytes);
        NumberFormatException bug = new NumberFormatException("pin-4711");
        HsmException wrapped = Fault.FUNCTION_FAILED.because("signing failed", bug);

        HsmException told = log.withErrorId("C_Sign", wrapped);
        log.failed("C_Sign", "CKR_FUNCTION_FAILED", wrapped);

        String error = UnexpectedFailure.of(bug).message();
        String said = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(Fault.FUNCTION_FAILED, told.fault());
        assertEquals("signing failed; " + error, told.getMessage());
        assertTrue(said.startsWith("ferrohsm: " + error + " in C_Sign"), said);
        assertTrue(said.contains("signing failed, from java.lang.NumberFormatException at "), said);
        assertFalse(said.contains("pin-4711"), said);
    }

    @Test
    void nothing_is_said_unless_somebody_asks() {
        assertEquals("", said(Map.of(), Fault.GENERAL_ERROR.because("x")));
        assertEquals("", said(Map.of("FERROHSM_DEBUG", ""), Fault.GENERAL_ERROR.because("x")));
    }

    @Test
    void a_fault_and_what_brought_it_to_light_make_one_line() {
        Throwable reason = Fault.GENERAL_ERROR.because("first", new IllegalStateException("second\nhalf"));
        String line = said(Map.of("FERROHSM_DEBUG", "1"), reason);
        assertTrue(
                line.startsWith(
                        "ferrohsm: C_Sign: CKR_X: first, from java.lang.IllegalStateException: second half at org.ferrohsm"),
                line);
        assertEquals(1, line.lines().count());
    }

    @Test
    void a_daemon_says_once_what_is_wrong_with_the_store_and_nothing_that_clients_cause() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DebugLog log = ofDaemon(Map.of(), bytes);
        log.failed("C_Sign", "CKR_X", Fault.KEY_HANDLE_INVALID.because("a client's mistake"));
        log.failed("C_Sign", "CKR_X", Fault.DEVICE_ERROR.because("gone"));
        log.failed("C_Login", "CKR_X", Fault.DEVICE_ERROR.because("gone"));
        log.failed("C_Login", "CKR_X", MalformedMessageException.because("a client's bytes"));
        log.failed("C_Login", "CKR_X", Fault.DEVICE_MEMORY.because("full"));
        assertEquals(
                List.of("ferrohsm: gone", "ferrohsm: full"),
                bytes.toString(StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void the_same_sentence_is_said_once() {
        Throwable reason = Fault.GENERAL_ERROR.because("same", Fault.ARGUMENTS_BAD.because("same"));
        assertEquals(
                "ferrohsm: C_Sign: CKR_X: same" + System.lineSeparator(), said(Map.of("FERROHSM_DEBUG", "1"), reason));
    }

    @Property(tries = 200, seed = "1")
    void no_text_in_a_reason_acts_on_a_terminal(@ForAll String text) {
        String line = said(Map.of("FERROHSM_DEBUG", "1"), Fault.GENERAL_ERROR.because(text + "\u001b[2J\u202e"));
        assertTrue(line.matches("[^\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]*\n"), line);
    }
}
