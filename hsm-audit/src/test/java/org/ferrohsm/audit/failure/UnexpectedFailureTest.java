// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.InvalidKeyException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.api.StoreException;
import org.junit.jupiter.api.Test;

class UnexpectedFailureTest {
    @Test
    void the_id_depends_on_the_class_and_the_frames_and_not_on_the_message() {
        List<String> ids = Stream.of("one", "two")
                .map(message ->
                        UnexpectedFailure.of(new IllegalStateException(message)).id())
                .toList();
        Throwable elsewhere = new IllegalStateException("one");
        Throwable otherClass = new IllegalArgumentException("one");
        otherClass.setStackTrace(elsewhere.getStackTrace());

        assertEquals(ids.get(0), ids.get(1));
        assertTrue(ids.get(0).matches("[0-9a-f]{8}"), ids.get(0));
        assertNotEquals(ids.get(0), UnexpectedFailure.of(elsewhere).id());
        assertNotEquals(
                UnexpectedFailure.of(elsewhere).id(),
                UnexpectedFailure.of(otherClass).id());
    }

    @Test
    void no_message_of_the_exception_or_its_causes_is_kept() {
        Throwable failure = new IllegalStateException("secret", new NumberFormatException("secret"));
        failure.addSuppressed(new IOException("secret"));

        String kept = UnexpectedFailure.of(failure) + UnexpectedFailure.describe(failure);

        assertTrue(kept.contains("caused by java.lang.NumberFormatException"), kept);
        assertTrue(kept.contains("UnexpectedFailureTest.no_message_of"), kept);
        assertFalse(kept.contains("secret"), kept);
    }

    @Test
    void causes_in_a_cycle_are_listed_once_and_a_long_chain_is_cut() {
        Throwable first = new IllegalStateException();
        first.initCause(new IllegalArgumentException(first));
        Throwable chain = new IllegalStateException();
        for (int i = 0; i < 1000; i++) {
            chain = new IllegalStateException("", chain);
        }

        assertEquals(1, causes(first));
        assertEquals(UnexpectedFailure.MOST_CAUSES, causes(chain));
        assertTrue(UnexpectedFailure.of(chain).trace().size()
                <= (UnexpectedFailure.MOST_CAUSES + 1) * (UnexpectedFailure.MOST_FRAMES + 1));
    }

    private static long causes(Throwable failure) {
        return UnexpectedFailure.of(failure).trace().stream()
                .filter(line -> line.contains("caused by"))
                .count();
    }

    @Test
    void a_recursion_has_one_id_wherever_the_stack_runs_out() {
        long ids = IntStream.range(0, 6)
                .mapToObj(start -> assertThrows(StackOverflowError.class, () -> recurse(start)))
                .map(overflow -> UnexpectedFailure.of(overflow).id())
                .distinct()
                .count();

        assertEquals(1, ids);
    }

    private static int recurse(int depth) {
        if (depth < 0) {
            return 0;
        }
        if (depth % 3 == 0) {
            return recurse(depth + 1) + 1;
        }
        return recurse(depth + 1) + 2;
    }

    @Test
    void a_bug_is_found_inside_what_only_passes_it_on() {
        Throwable bug = new NullPointerException();
        for (Throwable outer : List.of(
                new CompletionException(bug),
                new AnchorException("failed", new ExecutionException(bug)),
                Fault.GENERAL_ERROR.because("failed", bug),
                Fault.FUNCTION_FAILED.because("failed", bug),
                Fault.HOST_MEMORY.because("failed", bug),
                Fault.DEVICE_ERROR.because("failed", new StoreException(StoreException.Kind.DAMAGED, "", bug)))) {
            assertEquals(Optional.of(UnexpectedFailure.of(bug)), UnexpectedFailure.in(outer), outer::toString);
        }
    }

    @Test
    void an_expected_failure_keeps_its_message_whatever_has_caused_it() {
        for (Throwable expected : List.of(
                new IOException("away", new IllegalArgumentException()),
                new CompletionException(new AnchorException("away", null)),
                Fault.DATA_INVALID.because("away", new ArrayIndexOutOfBoundsException()),
                Fault.FUNCTION_FAILED.because("away", new InvalidKeyException()),
                Fault.GENERAL_ERROR.because("away", new IOException()))) {
            assertEquals("away", UnexpectedFailure.describe(expected));
        }
    }
}
