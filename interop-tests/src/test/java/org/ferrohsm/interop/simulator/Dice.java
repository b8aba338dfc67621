// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The choices of one step. Each has a name, and depends only on that name, the seed and the options. So a replay keeps its meaning when
 * steps are left out, and mostly when the simulator gains choices or options.
 */
final class Dice {
    private final long seed;
    private final Map<String, String> fixed;
    private final Set<String> followed;

    /** {@code fixed} has the choices that a replay spells out. */
    Dice(long seed, Map<String, String> fixed) {
        this(seed, fixed, new HashSet<>());
    }

    private Dice(long seed, Map<String, String> fixed, Set<String> followed) {
        this.seed = seed;
        this.fixed = fixed;
        this.followed = followed;
    }

    /** Dice whose choices are independent of these, for one part of the step. */
    Dice part(Object name) {
        return new Dice(hash("part", name.toString()), fixed, followed);
    }

    /** The same dice with more fixed choices. */
    Dice with(Map<String, String> choices) {
        Map<String, String> all = new HashMap<>(choices);
        all.putAll(fixed);
        return new Dice(seed, all, followed);
    }

    /** One of the options, each of which is known by its {@code toString}. An option that is listed twice is twice as likely. */
    <T> T pick(String name, Collection<T> options) {
        return pick(name, options, Object::toString);
    }

    /** @throws Impossible if there is no option, or not the one that the replay names */
    <T> T pick(String name, Collection<T> options, Function<? super T, String> words) {
        Map<String, Integer> repeats = new HashMap<>();
        TreeMap<Long, T> ranked = new TreeMap<>();
        for (T option : options) {
            String word = words.apply(option);
            if (fixed.getOrDefault(name, word).equals(word)) {
                ranked.put(hash(name, word + "#" + repeats.merge(word, 1, Integer::sum)), option);
            }
        }
        if (ranked.isEmpty()) {
            throw new Impossible(
                    fixed.containsKey(name)
                            ? "the choice " + name + " cannot be " + fixed.get(name) + ", only one of "
                                    + options.stream().map(words).distinct().toList()
                            : "there is no " + name);
        }
        followed.add(name);
        return ranked.firstEntry().getValue();
    }

    String word(String name, String... options) {
        return pick(name, List.of(options));
    }

    long number(String name, long... options) {
        return pick(name, LongStream.of(options).boxed().toList());
    }

    int below(String name, int bound) {
        return pick(name, IntStream.range(0, bound).boxed().toList());
    }

    boolean chance(String name, int percent) {
        return fixed.containsKey(name)
                ? word(name, "yes", "no").equals("yes")
                : Math.floorMod(hash(name, ""), 100) < percent;
    }

    byte[] bytes(String name, int length) {
        byte[] bytes = new byte[length];
        new Random(hash(name, "")).nextBytes(bytes);
        return bytes;
    }

    /** A seed for a new step. */
    int seed() {
        return Math.floorMod(hash("seed", ""), 100_000);
    }

    /** The fixed choices that the step has not made, as after a typing error. */
    List<String> unused() {
        return fixed.keySet().stream().filter(name -> !followed.contains(name)).toList();
    }

    private long hash(String name, String option) {
        return mix(mix(mix(seed) + name.hashCode()) + option.hashCode());
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }
}
