// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes seals, the root key, the store and its nodes. After every step, a new machine with one seal restores the newest
 * backup, and must have today's keys, PIN and revocations. {@code make walk-seals} takes more steps.
 */
@Tag("slow")
class SealWalkTest {
    private static final List<String> FIRST_SEALS = List.of("default", "file", "passphrase", "shares");

    private static final List<Move> MOVES = List.of(Move.values());

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> the_newest_backup_restores_after_every_recorded_step() {
        return Walks.recorded("seals.txt")
                .map(line -> dynamicTest(line, () -> {
                    List<String> words = List.of(line.split(" "));
                    try (Operator operator = newOperator()) {
                        operator.begin(words.get(0));
                        words.stream()
                                .skip(1)
                                .forEach(word ->
                                        assertTrue(operator.take(Move.Step.parse(word)), word + " does not apply"));
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> the_newest_backup_restores_after_every_random_step() {
        return Walks.seeds("1").mapToObj(seed -> dynamicTest("seed " + seed, () -> walk(new Random(seed))));
    }

    private void walk(Random dice) {
        for (int left = Integer.getInteger("ferrohsm.walk.steps", 10); left > 0; left -= 20) {
            String first = FIRST_SEALS.get(dice.nextInt(FIRST_SEALS.size()));
            List<Move.Step> steps = Stream.generate(
                            () -> new Move.Step(MOVES.get(dice.nextInt(MOVES.size())), dice.nextInt(4)))
                    .limit(Math.min(left, 20))
                    .toList();
            List<Move.Step> taken = new ArrayList<>();
            play(first, steps, taken).ifPresent(broken -> {
                List<Move.Step> shrunk = Walks.shrink(
                        taken,
                        fewer -> play(first, fewer, new ArrayList<>())
                                .filter(again -> again.rule.equals(broken.rule))
                                .isPresent());
                fail(first + shrunk.stream().map(step -> " " + step).collect(Collectors.joining()), broken);
            });
        }
    }

    private Optional<BrokenRule> play(String first, List<Move.Step> steps, List<Move.Step> taken) {
        try (Operator operator = newOperator()) {
            operator.begin(first);
            for (Move.Step step : steps) {
                taken.add(step);
                operator.take(step);
            }
            return Optional.empty();
        } catch (BrokenRule broken) {
            return Optional.of(broken);
        }
    }

    private Operator newOperator() {
        return new Operator(Node.unchecked(() -> Files.createDirectory(
                folder.resolve(UUID.randomUUID().toString().substring(0, 8)))));
    }
}
