// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnusedObjectsTest {
    private final List<Long> attempts = new ArrayList<>();
    private final Map<Long, Fault> failing = new HashMap<>();
    private final UnusedObjects unused = new UnusedObjects(handle -> {
        attempts.add(handle);
        Fault fault = failing.get(handle);
        if (fault != null) {
            throw fault.because("the token cannot destroy it");
        }
    });

    private void failOnce(long handle, Fault fault) {
        failing.put(handle, fault);
        unused.destroy(handle);
        failing.clear();
    }

    @ParameterizedTest
    @EnumSource(names = {"DEVICE_ERROR", "DEVICE_REMOVED", "FUNCTION_CANCELED", "FUNCTION_FAILED", "SESSION_COUNT"})
    void an_object_that_may_still_exist_is_destroyed_after_the_next(Fault fault) {
        failOnce(1, fault);
        unused.destroy(2);
        unused.destroy(3);

        assertEquals(List.of(1L, 2L, 1L, 3L), attempts);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "OBJECT_HANDLE_INVALID",
                "SESSION_HANDLE_INVALID",
                "USER_NOT_LOGGED_IN",
                "ACTION_PROHIBITED",
                "FUNCTION_REJECTED"
            })
    void an_object_that_is_gone_or_that_the_token_keeps_is_not_tried_again(Fault fault) {
        failOnce(1, fault);
        unused.destroy(2);

        assertEquals(List.of(1L, 2L), attempts);
    }

    @Test
    void a_failing_token_gets_one_call_for_each_object() {
        failOnce(1, Fault.DEVICE_ERROR);
        failOnce(2, Fault.DEVICE_ERROR);

        assertEquals(List.of(1L, 2L), attempts);
    }

    @Test
    void an_object_that_keeps_failing_does_not_hold_up_the_others() {
        failOnce(1, Fault.DEVICE_ERROR);
        failOnce(2, Fault.DEVICE_ERROR);
        failing.put(1L, Fault.DEVICE_ERROR);
        unused.destroy(3);
        unused.destroy(4);

        assertEquals(List.of(1L, 2L, 3L, 1L, 4L, 2L, 1L), attempts);
    }

    @Test
    void nothing_waits_after_a_logout() {
        failOnce(1, Fault.DEVICE_ERROR);
        unused.clear();
        unused.destroy(2);

        assertEquals(List.of(1L, 2L), attempts);
    }
}
