// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs seeds, and sorts their failures into known and new ones. */
final class Search {
    private final Statistics statistics = new Statistics();
    private final Map<KnownFailure, String> firstSeen = new HashMap<>();
    private final Map<String, List<Long>> unknown = new LinkedHashMap<>();
    private final PrintStream out;
    private long runs;
    private long nanos;

    Search(PrintStream out) {
        this.out = out;
    }

    /** Runs the steps of a seed. The first failure with a new symptom is shrunk and printed. */
    void run(List<Step> steps) {
        long seed = steps.get(0).seed();
        long before = statistics.steps();
        long began = System.nanoTime();
        Run run = Run.of(steps, statistics);
        nanos += System.nanoTime() - began;
        runs++;
        for (Failure failure : run.failures()) {
            List<KnownFailure> causes = failure.causes();
            if (causes.size() == 1) {
                firstSeen.putIfAbsent(
                        causes.get(0), "step " + (before + failure.steps().size()) + ", seed " + seed);
            } else if (causes.isEmpty()) {
                if (!unknown.containsKey(failure.symptom())) {
                    out.println(report(seed, Shrinker.shrink(failure)));
                }
                unknown.computeIfAbsent(failure.symptom(), symptom -> new ArrayList<>())
                        .add(seed);
            }
        }
    }

    /** The symptoms that no known failure explains, each with its seeds. */
    Map<String, List<Long>> newFailures() {
        return unknown;
    }

    static String report(long seed, Failure failure) {
        return "Seed %d breaks a promise: %s%n%s%nmake simulate REPLAY='%s'%n"
                .formatted(seed, failure.symptom(), Run.of(failure.steps()).story(), Step.line(failure.steps()));
    }

    /** Prints how each move has fared, and when each known failure was first the only one that could explain a symptom. */
    void printSummary() {
        out.println(statistics.table());
        KnownFailure.ALL.forEach(
                each -> out.printf("%-28s %s%n", firstSeen.getOrDefault(each, "not seen"), each.title()));
        out.printf(
                "%n%d seeds made %d steps, %.1f a second. %d of %d moves have succeeded.%n",
                runs,
                statistics.steps(),
                statistics.steps() * 1e9 / nanos,
                Moves.ALL.size() - statistics.neverDone().size(),
                Moves.ALL.size());
    }
}
