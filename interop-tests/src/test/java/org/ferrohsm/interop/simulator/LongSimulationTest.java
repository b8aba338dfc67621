// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** {@code make simulate} and {@code make simulate-removed}, whose variables come in the environment. */
@Tag("slow")
@Tag("one-jdk")
@EnabledIfEnvironmentVariable(named = "SIMULATE_SECONDS", matches = ".+", disabledReason = "make simulate runs it")
class LongSimulationTest {
    @Test
    void no_run_shows_a_new_failure() {
        Optional<String> replay = variable("REPLAY");
        if (replay.isPresent()) {
            String line = replay.get();
            Run run = Run.of(line.matches("\\d+") ? Moves.draw(Long.parseLong(line)) : Step.parseAll(line));
            System.out.println(run.story());
            assertEquals(List.of(), run.symptoms());
            assertEquals(List.of(), run.ignored(), "These choices are mistyped, or their steps did not get to them.");
            return;
        }
        long seed = number("SEED", new Random().nextInt(1_000_000_000));
        Optional<Move> favourite = variable("MOVE").map(Moves::named);
        System.out.println("The first seed is " + seed + ".");
        Search search = new Search(System.out);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(number("SIMULATE_SECONDS", 0));
        do {
            search.run(Moves.draw(seed++, favourite));
        } while (System.nanoTime() - end < 0);
        search.printSummary();
        assertEquals(Map.of(), search.newFailures());
    }

    @Test
    void removed_checks_are_noticed() throws IOException, InterruptedException {
        String report =
                RemovedChecks.measure(number("SEED", 1), (int) number("COUNT", 30), number("SIMULATE_SECONDS", 0));
        System.out.println(report);
        assertTrue(report.contains("noticed in seed"), "no removed check was noticed");
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static long number(String name, long otherwise) {
        variable(name)
                .ifPresent(value ->
                        assertTrue(value.matches("\\d{1,15}"), name + " must be a whole number, and is " + value));
        return variable(name).map(Long::parseLong).orElse(otherwise);
    }
}
