// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FolderPlaceTest extends PlaceContract {
    @TempDir
    Path folder;

    @Override
    Place place() throws IOException {
        Place place = new FolderPlace(folder.resolve("place"));
        place.setUp();
        return place;
    }

    @Test
    void an_empty_mount_point_takes_no_file_until_somebody_says_that_it_is_the_place() throws IOException {
        Place place = place();
        Files.move(folder.resolve("place"), folder.resolve("unmounted"));
        Files.createDirectory(folder.resolve("place"));

        assertFails(Kind.NOT_SET_UP, "mount its disk", () -> place.add("a/x", ONE));
        assertFails(Kind.NOT_SET_UP, "mount its disk", () -> place.list(""));
        assertFalse(Files.exists(folder.resolve("place/a")));

        Files.createFile(folder.resolve("place").resolve(FolderPlace.MARKER));
        place.add("a/x", ONE);
    }

    @Test
    void a_place_below_a_missing_folder_is_not_created() {
        Place place = new FolderPlace(folder.resolve("typo/place"));

        assertFails(Kind.UNAVAILABLE, "the folder above it does not exist", place::setUp);
    }

    @Test
    void what_an_interrupted_write_has_left_is_no_file() throws IOException {
        Place place = place();
        Files.createFile(folder.resolve("place/.x-1234"));

        assertEquals(List.of(), place.list(""));
    }

    @Test
    void no_name_leads_out_of_the_folder() throws IOException {
        Place place = place();

        for (String name : List.of("../x", "/x", "a//x", "a\\x", "")) {
            assertThrows(IllegalArgumentException.class, () -> place.add(name, ONE), name);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    @EnabledOnOs(OS.LINUX)
    void what_root_adds_belongs_to_the_owner_of_the_place() throws IOException {
        Place place = place();
        Files.setAttribute(folder.resolve("place"), "unix:uid", 65534);
        place.add("a/b/x", ONE);

        for (String name : List.of("a", "a/b", "a/b/x")) {
            assertEquals(65534, Files.getAttribute(folder.resolve("place").resolve(name), "unix:uid"), name);
        }
    }
}
