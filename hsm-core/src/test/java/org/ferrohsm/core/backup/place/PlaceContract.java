// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import org.ferrohsm.core.backup.place.Place.Item;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every kind of place promises. */
abstract class PlaceContract {
    static final byte[] ONE = {1};
    static final byte[] TWO = {2, 2};

    /** An empty place that is set up. */
    abstract Place place() throws IOException;

    static void assertFails(Kind kind, String words, Executable call) {
        PlaceException failure = assertThrows(PlaceException.class, call);
        assertEquals(kind, failure.kind(), failure.getMessage());
        assertTrue(String.valueOf(failure.getMessage()).contains(words), failure.getMessage());
    }

    static byte[] read(Place place, String name) throws IOException {
        try (InputStream in = place.read(name)) {
            return in.readAllBytes();
        }
    }

    @Test
    void files_are_listed_by_prefix_in_the_order_of_their_names() throws IOException {
        Place place = place();
        place.add("b/1/x", TWO);
        place.add("a/2/x", ONE);
        place.add("a/1/y", TWO);
        place.add("ab", ONE);

        assertEquals(List.of(new Item("a/1/y", 2), new Item("a/2/x", 1)), place.list("a/"));
        assertEquals(
                List.of("a/1/y", "a/2/x", "ab", "b/1/x"),
                place.list("").stream().map(Item::name).toList());
        assertEquals(List.of(), place.list("c/"));
    }

    @Test
    void only_the_folders_directly_below_a_prefix_are_listed() throws IOException {
        Place place = place();
        for (String name : List.of("b/1/x", "a/2/x", "a/1/y", "a/1/z", "a/file", "a-b/x", "ab")) {
            place.add(name, ONE);
        }

        assertEquals(List.of("a", "a-b", "b"), place.folders(""));
        assertEquals(List.of("1", "2"), place.folders("a/"));
        assertEquals(List.of(), place.folders("a/1/"));
        assertEquals(List.of(), place.folders("c/"));
    }

    @Test
    void a_file_can_be_added_again_but_never_changed() throws IOException {
        Place place = place();
        place.add("a/x", ONE);
        place.add("a/x", ONE);

        assertFails(Kind.TAKEN, "a/x", () -> place.add("a/x", TWO));
        assertFails(Kind.TAKEN, "a/x", () -> place.add("a/x", new byte[ONE.length]));
        assertArrayEquals(ONE, read(place, "a/x"));
    }

    @Test
    void a_deleted_file_is_missing_and_can_be_deleted_again() throws IOException {
        Place place = place();
        place.add("a/b/x", ONE);
        place.delete("a/b/x");
        place.delete("a/b/x");

        assertEquals(List.of(), place.list(""));
        assertFails(Kind.NO_SUCH_FILE, place.name(), () -> place.read("a/b/x"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Bucket.PART, Bucket.PART + 1})
    void a_file_comes_back_whole_whatever_its_length(int length) throws IOException {
        byte[] content = new byte[length];
        new Random(66).nextBytes(content);
        Place place = place();
        place.add("x", content);

        assertArrayEquals(content, read(place, "x"));
    }

    @Test
    void a_file_whose_source_fails_does_not_appear() throws IOException {
        Place place = place();
        InputStream failing = InputStream.nullInputStream();
        failing.close();

        assertFails(Kind.UNAVAILABLE, "Stream closed", () -> place.add("x", failing));
        assertEquals(List.of(), place.list(""));
    }
}
