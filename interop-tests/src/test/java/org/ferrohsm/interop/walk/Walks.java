// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Where the steps of a walk come from, and how a failing walk is cut down to those that matter. */
public final class Walks {
    private Walks() {}

    /** Leaves out one step after the other, from the end, wherever the rest still fails. The last step stays. */
    public static <S> List<S> shrink(List<S> steps, Predicate<List<S>> fails) {
        List<S> kept = steps;
        for (int at = steps.size() - 2; at >= 0; at--) {
            List<S> fewer = new ArrayList<>(kept);
            fewer.remove(at);
            if (fails.test(fewer)) {
                kept = fewer;
            }
        }
        return kept.size() < steps.size() ? shrink(kept, fails) : kept;
    }

    /** The lines of a file of recorded rounds, or only the round in the property {@code ferrohsm.walk.round}. */
    public static Stream<String> recorded(String file) {
        String round = System.getProperty("ferrohsm.walk.round", "");
        String text = round.isEmpty()
                ? Node.unchecked(() -> Files.readString(Path.of("src/test/resources/walk", file)))
                : round;
        return text.lines().filter(line -> !line.isBlank() && !line.startsWith("#"));
    }

    /** The seeds in the property {@code ferrohsm.walk.seeds}, such as {@code 7} or {@code 1-10}. */
    public static LongStream seeds(String otherwise) {
        String[] range = System.getProperty("ferrohsm.walk.seeds", otherwise).split("-", -1);
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }
}
