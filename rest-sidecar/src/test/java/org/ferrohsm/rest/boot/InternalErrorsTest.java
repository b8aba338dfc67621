// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.audit.failure.UnexpectedFailure;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.rest.http.InternalErrors;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.watch.Log;
import org.junit.jupiter.api.Test;

class InternalErrorsTest {
    private static final String BUG = "this is a bug in FerroHSM: please report it with the service's log";

    @Test
    void a_caller_gets_the_id_of_the_daemons_error_and_nothing_else_of_its_message() {
        UnexpectedFailure error = UnexpectedFailure.of(new IllegalStateException());
        for (Fault fault : List.of(Fault.GENERAL_ERROR, Fault.HOST_MEMORY, Fault.FUNCTION_FAILED)) {
            assertEquals(
                    Problem.of(fault.because("")).detail() + " (internal error " + error.id() + ")",
                    Problem.of(fault.because("cannot read /var/lib/file; " + error.message()))
                            .detail());
        }
        assertEquals(
                BUG,
                Problem.of(Fault.GENERAL_ERROR.because("a daemon of 1.1.0")).detail());
    }

    @Test
    void the_services_own_error_is_logged_with_its_frames_and_the_callers_id_and_without_its_message() {
        List<String> lines = new ArrayList<>();
        RuntimeException failure = InternalErrors.withId(new StackOverflowError("pin-4711"));

        new Log(lines::add, () -> 0).failed(UUID.randomUUID(), failure);
        String detail = Problem.of(failure).detail();

        String id = detail.substring(BUG.length() + 2, detail.length() - 1);
        String line = lines.get(0);
        assertTrue(id.matches("internal error [0-9a-f]{8}"), detail);
        assertTrue(
                line.contains(
                        id + " (java.lang.StackOverflowError) at [" + getClass().getName()),
                line);
        assertFalse(line.contains("pin-4711"), line);
    }
}
