// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A move with its seed, written as {@code MOVE:SEED}. Choices can follow, as in {@code key-suspend:7,key=release}. */
record Step(String move, long seed, Map<String, String> fixed) {
    private static final Pattern FORM = Pattern.compile("([^:,]+)(?::(\\d{1,18}))?((?:,[^,=]+=[^,=]*)*)");

    /** The steps of a replay's line. The first is the set-up. */
    static List<Step> parseAll(String line) {
        return Stream.of(line.strip().split("\\s+")).map(Step::parse).toList();
    }

    static String line(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(joining(" "));
    }

    static Step parse(String word) {
        Matcher parts = FORM.matcher(word);
        if (!parts.matches()) {
            throw new IllegalArgumentException("\"" + word + "\" is no step: write MOVE:SEED,CHOICE=VALUE");
        }
        Map<String, String> fixed = new TreeMap<>();
        Stream.of(parts.group(3).split(","))
                .skip(1)
                .map(pair -> pair.split("=", -1))
                .forEach(pair -> fixed.put(pair[0], pair[1]));
        return new Step(parts.group(1), parts.group(2) == null ? 0 : Long.parseLong(parts.group(2)), fixed);
    }

    Dice dice() {
        return new Dice(seed, fixed);
    }

    Step with(String choice, String value) {
        Map<String, String> more = new TreeMap<>(fixed);
        more.put(choice, value);
        return new Step(move, seed, more);
    }

    @Override
    public String toString() {
        return move + ":" + seed
                + fixed.entrySet().stream().map(choice -> "," + choice).collect(joining());
    }
}
