// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The variables of {@code make simulate} and {@code make simulate-removed}, which come in the environment. */
final class Variables {
    private Variables() {}

    static Optional<String> text(String name) {
        return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    static long number(String name, long otherwise) {
        text(name)
                .ifPresent(value ->
                        assertTrue(value.matches("\\d{1,15}"), name + " must be a whole number, and is " + value));
        return text(name).map(Long::parseLong).orElse(otherwise);
    }

    static Optional<Move> favourite() {
        return text("MOVE").map(Moves::named);
    }

    /** Starts the time of {@code SECONDS}. The result says whether some of it is left. */
    static BooleanSupplier countdown() {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(number("SIMULATE_SECONDS", 0));
        return () -> System.nanoTime() - end < 0;
    }
}
