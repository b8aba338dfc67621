// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Cuts a failure's steps down to those that matter. */
final class Shrinker {
    private static final List<List<String>> SIMPLER = List.of(
            List.of("nodes", "1"),
            List.of("openpgp", "no"),
            List.of("s3", "no"),
            List.of("place", "no"),
            List.of("anchor", "no"),
            List.of("governed", "no"));

    private final Function<List<Step>, Optional<Failure>> run;
    private Failure best;

    private Shrinker(Failure failure, Function<List<Step>, Optional<Failure>> run) {
        this.run = run;
        best = failure;
    }

    /** Leaves out each player and ever shorter stretches of steps, and then simplifies the set-up, while the symptom stays. */
    static Failure shrink(Failure failure) {
        return shrink(failure, steps -> Run.find(steps, failure::isLike));
    }

    static Failure shrink(Failure failure, Function<List<Step>, Optional<Failure>> run) {
        Shrinker shrinker = new Shrinker(failure, run);
        // This comes first, since SQLite is several times faster.
        shrinker.simplify("postgres", "no");
        Stream.of(Move.Player.values()).forEach(shrinker::leaveOut);
        for (int length = shrinker.best.steps().size() / 2; length > 1; length /= 2) {
            shrinker.leaveOut(length);
        }
        while (shrinker.leaveOut(1)) {
            // One step may have been needed only by another that has now gone.
        }
        SIMPLER.forEach(choice -> shrinker.simplify(choice.get(0), choice.get(1)));
        return shrinker.best;
    }

    private void simplify(String choice, String value) {
        List<Step> steps = new ArrayList<>(best.steps());
        steps.set(0, steps.get(0).with(choice, value));
        accept(steps);
    }

    private void leaveOut(Move.Player player) {
        List<Step> fewer = new ArrayList<>(best.steps());
        if (fewer.size() > 2
                && fewer.subList(1, fewer.size() - 1)
                        .removeIf(step -> Moves.named(step.move()).player() == player)) {
            accept(fewer);
        }
    }

    /** Returns whether a step was left out. The first and the last one stay. */
    private boolean leaveOut(int length) {
        int before = best.steps().size();
        for (int from = 1; from < best.steps().size() - 1; ) {
            List<Step> fewer = new ArrayList<>(best.steps());
            fewer.subList(from, Math.min(from + length, fewer.size() - 1)).clear();
            from += accept(fewer) ? 0 : length;
        }
        return best.steps().size() < before;
    }

    private boolean accept(List<Step> steps) {
        Optional<Failure> same = run.apply(steps);
        best = same.orElse(best);
        return same.isPresent();
    }
}
