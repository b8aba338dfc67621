// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.places;

import static org.ferrohsm.interop.walk.places.BackedUpStore.assertRefused;
import static org.ferrohsm.interop.walk.places.BackedUpStore.files;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.Walks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Somebody who can write to the place, but has no seal, wants a restore to undo a suspension unnoticed. Each move must stop the
 * restore with its cause, or else be reported by the anchor. {@code make insiders} takes more steps.
 */
@Tag("slow")
@Tag("one-jdk")
class PlaceInsiderTest {
    /** With the words that the refusal has. */
    private enum Move {
        WITHHOLD("is missing"),
        SWAP("swapped or copied"),
        REPLAY("swapped or copied"),
        REPLAY_FROM_OLDER_CHAIN("belongs to another full backup"),
        TRUNCATE("is truncated"),
        CHANGE_A_BYTE("the increment"),
        INFLATE("larger than the limit"),
        REPLAY_FULL_BACKUP("belongs to another full backup"),
        WITHHOLD_FULL_BACKUP("the full backup"),
        WITHHOLD_THE_END("");

        private final String cause;

        Move(String cause) {
            this.cause = cause;
        }
    }

    @TempDir
    Path folder;

    @Test
    void no_withheld_swapped_or_replayed_file_undoes_a_change_in_silence() {
        int steps = Math.min(100, Integer.getInteger("ferrohsm.walk.steps", Move.values().length));
        BackedUpStore store = new BackedUpStore(folder);
        try (store) {
            BackedUpStore.makeKey(store.node, "first");
            BackedUpStore.makeKey(store.node, "second");
            store.changeSeals("paper");
            List.of("third", "fourth", "fifth").forEach(label -> BackedUpStore.makeKey(store.node, label));
            store.node.asUser("key suspend first").succeeded();
            store.node.run("audit anchor").succeeded();
        }
        Walks.seeds("1").forEach(seed -> {
            Random dice = new Random(seed);
            for (int step = 0; step < steps; step++) {
                Move move = Move.values()[step % Move.values().length];
                Path place = BackedUpStore.copy(store.place, folder.resolve(seed + "-" + step));
                assertAll("seed " + seed + ", step " + step + ": " + move, () -> play(store, place, move, dice));
            }
        });
    }

    private static void play(BackedUpStore store, Path place, Move move, Random dice) throws IOException {
        List<List<Path>> chains = chains(place);
        List<Path> newest = chains.get(chains.size() - 1);
        // Not the last one: without that, the rest would be a whole chain.
        int number = 1 + dice.nextInt(newest.size() - 2);
        make(move, chains.get(0), newest, number, dice);

        Node machine = store.newMachine();
        if (move == Move.WITHHOLD_THE_END) {
            assertWarned(machine.run("backup restore {}", place));
            return;
        }
        assertRefused(10, move.cause, machine.run("backup restore {}", place));
        assertFalse(Files.exists(machine.file("store.db")), "a refused restore has left a store");
        if (move.compareTo(Move.REPLAY_FULL_BACKUP) < 0) {
            JsonNode good = machine.run("backup restore {} --last-good --json", place)
                    .succeeded()
                    .json();
            assertEquals(1, good.path("leftOut").size());
            assertTrue(good.path("lastAnchoredRecord").asLong()
                    > good.path("lastRecord").asLong());
            assertEquals(number - 1, good.path("increments").asInt());
        }
    }

    private static void assertWarned(Answer restored) {
        assertTrue(restored.succeeded().text().contains("WARNING: the anchor"), restored.text());
    }

    private static void make(Move move, List<Path> older, List<Path> newest, int number, Random dice)
            throws IOException {
        Path file = newest.get(number);
        byte[] bytes = Files.readAllBytes(file);
        switch (move) {
            case WITHHOLD -> Files.delete(file);
            case SWAP -> {
                replace(file, newest.get(number + 1));
                Files.write(newest.get(number + 1), bytes);
            }
            case REPLAY -> replace(file, newest.get(number == 1 ? 2 : number - 1));
            case REPLAY_FROM_OLDER_CHAIN -> replace(file, older.get(Math.min(number, older.size() - 1)));
            case TRUNCATE -> Files.write(file, Arrays.copyOf(bytes, dice.nextInt(bytes.length)));
            case CHANGE_A_BYTE -> {
                bytes[dice.nextInt(bytes.length)] ^= 1;
                Files.write(file, bytes);
            }
            case INFLATE -> {
                try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
                    sparse.setLength(100L * Increment.MAX_BYTES);
                }
            }
            case REPLAY_FULL_BACKUP -> replace(newest.get(0), older.get(0));
            case WITHHOLD_FULL_BACKUP -> Files.delete(newest.get(0));
            case WITHHOLD_THE_END -> {
                for (Path later : newest.subList(Math.min(number, 3), newest.size())) {
                    Files.delete(later);
                }
            }
        }
    }

    private static void replace(Path file, Path other) throws IOException {
        Files.copy(other, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** The files of each chain. Names only tell seconds, so the order is that of the first increments' records. */
    private static List<List<Path>> chains(Path place) {
        return files(place).stream()
                .filter(file -> file.toString().endsWith(".backup"))
                .map(file -> files(file.resolveSibling("")))
                .filter(chain -> chain.size() > 1)
                .sorted(Comparator.comparingLong(chain -> Increment.header(
                                Node.unchecked(() -> Files.readAllBytes(chain.get(1))), "")
                        .firstRecord()))
                .toList();
    }
}
