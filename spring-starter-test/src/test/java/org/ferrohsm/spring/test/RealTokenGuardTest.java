// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ferrohsm.spring.FerroHsmAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.test.context.TestContextManager;

class RealTokenGuardTest {
    /** The unknown property stops a context that gets past the guard, before it opens a store. */
    @SpringBootTest(
            classes = FerroHsmAutoConfiguration.class,
            webEnvironment = WebEnvironment.NONE,
            properties = "ferrohsm.unknown=1")
    static class Forgetful {}

    @WithRealToken
    static class Deliberate extends Forgetful {}

    @SpringBootTest(classes = Slice.Part.class, webEnvironment = WebEnvironment.NONE)
    static class Slice {
        static class Part {}
    }

    private static ApplicationContext start(Class<?> test) {
        return new TestContextManager(test).getTestContext().getApplicationContext();
    }

    private static String failure(Class<?> test) {
        Exception thrown = assertThrows(IllegalStateException.class, () -> start(test));
        return NestedExceptionUtils.getMostSpecificCause(thrown).toString();
    }

    @Test
    void a_test_without_an_annotation_is_stopped_before_the_real_token() {
        String failure = failure(Forgetful.class);
        assertTrue(failure.contains("Forgetful would open the real FerroHSM token"), failure);
    }

    @Test
    void a_test_that_asks_for_the_real_token_gets_past_the_guard() {
        String failure = failure(Deliberate.class);
        assertTrue(failure.contains("has no property ferrohsm.unknown"), failure);
    }

    @Test
    void a_context_without_the_starter_needs_no_annotation() {
        assertFalse(start(Slice.class).containsBean("ferroHsmProvider"));
    }
}
