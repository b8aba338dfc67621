// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes keys through every door, deletes the store at a random moment, and restores it from the place and the seal. {@code make
 * walk-deleted} takes more rounds.
 */
@Tag("slow")
@Tag("one-jdk")
class DeletedStoreWalkTest {
    private static final int LONGEST_ROUND = 6;
    private static final List<String> DOORS = List.of("command", "rest", "transit", "java", "raw", "kmip");

    @TempDir
    static Path folder;

    private static Site site;

    @BeforeAll
    static void start() throws IOException {
        site = new Site(folder, true);
    }

    @AfterAll
    static void stop() throws IOException {
        site.close();
    }

    @TestFactory
    Stream<DynamicTest> no_recorded_round_loses_a_key_or_a_suspension() {
        return Walks.recorded("deleted.txt").map(line -> dynamicTest(line, () -> replay(line)));
    }

    @TestFactory
    Stream<DynamicTest> no_random_round_loses_a_key_or_a_suspension() {
        int steps = Integer.getInteger("ferrohsm.walk.steps", LONGEST_ROUND);
        return Walks.seeds("1")
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> {
                    Random dice = new Random(seed);
                    for (int round = 0; round < Math.max(1, steps / LONGEST_ROUND); round++) {
                        replay(randomRound(dice));
                    }
                }));
    }

    /** Most steps go through one door, and some of them create or stop a key. Those that do not apply are passed over. */
    private static String randomRound(Random dice) {
        String door = any(DOORS, dice);
        List<String> words = new ArrayList<>(List.of(
                any(List.of("sqlite", "postgres"), dice),
                Integer.toString(dice.nextInt(5)),
                door.equals("kmip") ? "aes" : any(List.of("aes", "ec"), dice),
                any(List.of("none", "none", "lenient", "strict"), dice),
                "?" + door + "-create:blue"));
        List<Move> own = Moves.ALL.stream().filter(move -> move.isThrough(door)).toList();
        List<Move> waiting = Moves.ALL.stream()
                .filter(move -> move.effect().adds() || Deletion.stops(move))
                .toList();
        for (int left = dice.nextInt(2 * LONGEST_ROUND); left > 0; left--) {
            Move move = any(any(List.of(own, own, waiting, Moves.ALL), dice), dice);
            words.add("?" + new Step(move, Step.NAMES.get(dice.nextInt(4) / 3), dice.nextInt(4), false, null));
        }
        return String.join(" ", words);
    }

    private static <T> T any(List<T> choices, Random dice) {
        return choices.get(dice.nextInt(choices.size()));
    }

    private static void replay(String line) {
        List<String> words = List.of(line.strip().split(" +"));
        Kind kind = Kind.valueOf(words.get(2).toUpperCase(Locale.ROOT));
        Policy policy = Policy.valueOf(words.get(3).toUpperCase(Locale.ROOT));
        Deletion deletion = new Deletion(site, words.get(0).equals("postgres"));
        try (Round round = new Round(site, kind, policy)) {
            for (int i = 4; i < words.size(); i++) {
                String word = words.get(i);
                int moment = i == words.size() - 1 ? Integer.parseInt(words.get(1)) : -1;
                boolean done = deletion.take(round, Step.parse(word.replaceFirst("^\\?", "")), moment);
                assertEquals(true, done || word.startsWith("?"), () -> word + " was refused in " + line);
            }
        }
        assertEquals(List.of(), deletion.restore(kind), line);
    }
}
