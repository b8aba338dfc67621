// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Walks;

/** Random rounds. Each has only some of the moves, so that a few steps can build on each other. */
final class Walk {
    private static final int LONGEST_ROUND = 14;
    private static final int MOST_TRIES = 200;

    /** These can run while another call waits to commit: the command is an application of its own. */
    private static final List<Move> SECOND_WRITERS = matching(move -> move.isThrough("command"));

    private final Site site;
    private final Random dice;

    /** Each broken rule with the move that broke it, and a shrunk round. */
    private final Map<String, String> found = new TreeMap<>();

    Walk(Site site, long seed) {
        this.site = site;
        this.dice = new Random(seed);
    }

    /** What went wrong in this many steps, each with a line for keys.txt. */
    List<String> take(int steps) {
        int left = steps;
        while (left > 0) {
            left -= round(Math.min(left, LONGEST_ROUND));
        }
        return List.copyOf(found.values());
    }

    private int round(int length) {
        Kind kind = any(List.of(Kind.AES, Kind.AES, Kind.EC, Kind.EC, Kind.EC, Kind.KEK));
        Policy policy = any(List.of(Policy.NONE, Policy.NONE, Policy.LENIENT, Policy.STRICT));
        List<Move> creating = matching(move -> move.scope() == Move.Scope.NONE);
        List<Move> menu = Stream.of(
                        some(2, move -> move.name().endsWith("-rotate")),
                        some(
                                any(List.of(0, 6, 9)),
                                move -> EnumSet.range(Effect.SUSPEND, Effect.PURGE)
                                        .contains(move.effect())),
                        some(any(List.of(0, 0, 6)), move -> move.isThrough("kmip")),
                        some(7, move -> true))
                .flatMap(List::stream)
                .toList();
        List<Step> steps = new ArrayList<>();
        List<Answer> answers = new ArrayList<>();
        List<String> broken;
        try (Round round = new Round(site, kind, policy)) {
            for (int i = 0; i < MOST_TRIES && steps.size() < length && round.broken.isEmpty(); i++) {
                String name = name();
                Step step = step(any(!round.hasCurrentKey(name) && dice.nextInt(4) == 0 ? creating : menu), name);
                round.take(step).ifPresent(outcome -> {
                    steps.add(step);
                    answers.add(outcome.answer());
                });
            }
            broken = List.copyOf(round.broken);
        }
        if (!broken.isEmpty()) {
            String rule = broken.get(0);
            found.computeIfAbsent(
                    rule + steps.get(steps.size() - 1).move().name(),
                    unknown -> shrunk(kind, policy, steps, rule) + "\n    before shrinking, the last step answered "
                            + answers.get(answers.size() - 1).text());
        }
        return Math.max(1, steps.size());
    }

    private Step step(Move move, String name) {
        int trouble = move.effect() == Effect.RAW ? -1 : dice.nextInt(6);
        Step second = trouble == 1
                ? new Step(any(SECOND_WRITERS), dice.nextBoolean() ? name : name(), pick(), false, null)
                : null;
        return new Step(move, name, pick(), trouble == 0, second);
    }

    private String name() {
        return Step.NAMES.get(dice.nextInt(4) / 3);
    }

    private int pick() {
        return Math.max(0, dice.nextInt(5) - 1);
    }

    private String shrunk(Kind kind, Policy policy, List<Step> steps, String rule) {
        List<Step> calm = steps.stream().map(Step::undisturbed).toList();
        List<Step> shrunk = Walks.shrink(
                breaks(kind, policy, calm, rule) ? calm : steps, fewer -> breaks(kind, policy, fewer, rule));
        return rule + "\n    " + (kind + " " + policy).toLowerCase(Locale.ROOT) + " "
                + shrunk.stream().map(Step::toString).collect(Collectors.joining(" "));
    }

    private boolean breaks(Kind kind, Policy policy, List<Step> steps, String rule) {
        try (Round round = new Round(site, kind, policy)) {
            steps.forEach(round::take);
            return round.broken.contains(rule);
        }
    }

    private static List<Move> matching(Predicate<Move> wanted) {
        return Moves.ALL.stream().filter(wanted).toList();
    }

    private List<Move> some(int count, Predicate<Move> wanted) {
        List<Move> moves = new ArrayList<>(matching(wanted));
        Collections.shuffle(moves, dice);
        return moves.subList(0, count);
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.nextInt(choices.size()));
    }
}
