// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All moves, and how a seed becomes steps. */
final class Moves {
    static final String SETUP = "setup";

    static final List<String> UNPLAYED = Tables.unplayed();

    /** For some moves, the others that make what they need. */
    private static final Map<String, String> BEFORE = Tables.byWord("before.txt");

    static final List<Move> ALL = Stream.of(
                    Tasks.MOVES,
                    EverydayTasks.MOVES,
                    Disasters.MOVES,
                    Pkcs11Table.moves(),
                    AdminMoves.moves(),
                    Insiders.MOVES,
                    UnguardedKeys.MOVES,
                    RowMoves.moves(),
                    List.of(
                            new Move("twins", Move.Player.CHECKS, SecrecyCheck::compareTwins),
                            new Move(
                                    "rehearse-restore", Move.Player.CHECKS, (world, dice) -> world.keys.rehearse(dice)),
                            new Move("wrong-policies", Move.Player.CHECKS, WrongPolicies::propose),
                            new Move(
                                    "restore-damaged",
                                    Move.Player.CHECKS,
                                    (world, dice) -> world.keys.rehearseDamaged(dice)),
                            new Move("all-uses", Move.Player.CHECKS, Sweeps::uses),
                            new Move("all-flags", Move.Player.CHECKS, Sweeps::flags),
                            new Move("all-attributes", Move.Player.CHECKS, Sweeps::attributes),
                            new Move(
                                    "restore-at-rest",
                                    Move.Player.CHECKS,
                                    (world, dice) -> world.keys.rehearseAtRest()),
                            new Move("mistakes", Move.Player.CHECKS, Mistakes::make),
                            new Move("doctor", Move.Player.CHECKS, (world, dice) -> world.truth.examine()),
                            new Move("settle", Move.Player.CHECKS, (world, dice) -> world.progress.settle(dice))))
            .flatMap(List::stream)
            .filter(Predicate.not(move -> UNPLAYED.contains(move.name())))
            .map(Moves::prepared)
            .toList();

    /** A PKCS#11 call takes a fraction of a command's time, so programs make several in a row. */
    private static final Set<Move.Player> CHEAP = Set.of(Move.Player.PROGRAM_USES, Move.Player.PROGRAM_CHANGES);

    private static final int BURST = 3;
    private static final int FINAL_TASKS = 4;

    private Moves() {}

    private static Move prepared(Move move) {
        return new Move(move.name(), move.player(), (world, dice) -> {
            if (dice.chance("prepared", 80)) {
                for (String word : Tables.words(BEFORE.getOrDefault(move.name(), ""))) {
                    Step earlier = Step.parse(word);
                    named(earlier.move()).play(world, dice.with(earlier.fixed()));
                }
            }
            return move.action().apply(world, dice);
        });
    }

    /** Makes a move during a disaster: a task, or a change through another interface. */
    static Outcome nested(World world, Dice dice) {
        Set<Move.Player> others = EnumSet.of(Move.Player.PROGRAM_CHANGES, Move.Player.CLIENT);
        return dice.chance("by-program", 30)
                ? dice.pick(
                                "task",
                                ALL.stream()
                                        .filter(move -> others.contains(move.player()))
                                        .toList())
                        .play(world, dice)
                : Tasks.any(world, dice);
    }

    static Move named(String name) {
        return ALL.stream()
                .filter(move -> move.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no move \"" + name + "\""));
    }

    /** The steps of a seed: the set-up, random moves, the end of all faults, some tasks, and two checks. Half of the moves are switched off. */
    static List<Step> draw(long seed) {
        return draw(seed, Optional.empty());
    }

    /** Draws the same steps, but a third of the turns go to the favourite move. */
    static List<Step> draw(long seed, Optional<Move> favourite) {
        Dice dice = new Dice(seed, Map.of());
        Map<Move.Player, List<Move>> enabled =
                ALL.stream().filter(move -> dice.chance(move.name(), 50)).collect(Collectors.groupingBy(Move::player));
        List<Move.Player> players = new ArrayList<>();
        for (Move.Player player : enabled.keySet()) {
            long weight = switch (player) {
                // A damaged store refuses most other moves.
                case OPEN_ENTRIES, SEALED_ENTRIES -> dice.number(player.name(), 0, 0, 0, 0, 0, 0, 0, 1, 2);
                case DATABASE_TABLES -> dice.number(player.name(), 0, 0, 0, 0, 1, 2);
                case CHECKS -> dice.number(player.name(), 1, 2, 3);
                default -> dice.number(player.name(), 0, 1, 3, 9);
            };
            players.addAll(Collections.nCopies((int) weight, player));
        }
        List<Step> steps = new ArrayList<>(List.of(new Step(SETUP, seed, Map.of())));
        int length = players.isEmpty() ? 0 : (int) dice.number("length", 12, 25, 50);
        boolean getsPolicy = !new Setup(dice).isGoverned && dice.chance("late-policy", 70);
        for (int i = 0; i < length; i++) {
            Dice next = dice.part(i);
            Move move = i % 3 == 2 && favourite.isPresent()
                    ? favourite.get()
                    : next.pick("move", requireNonNull(enabled.get(next.pick("player", players))));
            steps.add(new Step(getsPolicy && i == length / 2 ? "policy-apply" : move.name(), next.seed(), Map.of()));
            for (int more = 1;
                    more < BURST && CHEAP.contains(move.player()) && enabled.containsKey(move.player());
                    more++) {
                Dice further = next.part(more);
                steps.add(new Step(
                        further.pick("move", requireNonNull(enabled.get(move.player())))
                                .name(),
                        further.seed(),
                        Map.of()));
            }
        }
        steps.add(new Step("rehearse-restore", dice.seed(), Map.of()));
        steps.add(new Step("settle", dice.seed(), Map.of()));
        for (int i = 0; i < FINAL_TASKS; i++) {
            Dice next = dice.part("task " + i);
            steps.add(new Step(next.pick("task", Tasks.MOVES).name(), next.seed(), Map.of()));
        }
        steps.add(new Step("twins", dice.seed(), Map.of()));
        steps.add(new Step("restore-at-rest", dice.seed(), Map.of()));
        return steps;
    }
}
