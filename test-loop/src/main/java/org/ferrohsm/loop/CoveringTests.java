// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Chooses, from all test classes that execute a source file, a few that together take every branch that any of them takes. */
final class CoveringTests {
    /** How many test classes are wanted for each branch. One is too few, because a test can take a branch without checking it. */
    static final int DEPTH = 3;

    private CoveringTests() {}

    /**
     * Returns tests that cover each branch once, followed by those that cover it a second and a third time.
     *
     * @param branches the branches of the file that each test takes
     */
    static List<String> choose(Map<String, BitSet> branches, ToDoubleFunction<String> cost) {
        List<String> chosen = new ArrayList<>();
        int[] covered = new int
                [branches.values().stream().mapToInt(BitSet::length).max().orElse(0)];
        for (int depth = 1; depth <= DEPTH; ) {
            int wanted = depth;
            ToDoubleFunction<Map.Entry<String, BitSet>> worth = test -> test.getValue().stream()
                            .filter(branch -> covered[branch] < wanted)
                            .count()
                    / cost.applyAsDouble(test.getKey());
            Optional<Map.Entry<String, BitSet>> best = branches.entrySet().stream()
                    .filter(test -> !chosen.contains(test.getKey()) && worth.applyAsDouble(test) > 0)
                    .max(Comparator.comparingDouble(worth));
            if (best.isPresent()) {
                chosen.add(best.get().getKey());
                best.get().getValue().stream().forEach(branch -> covered[branch]++);
            } else {
                depth++;
            }
        }
        return chosen;
    }
}
