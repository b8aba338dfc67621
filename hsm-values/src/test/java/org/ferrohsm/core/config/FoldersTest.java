// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldersTest {
    @Test
    void home_is_the_variable_else_what_the_system_says() {
        assertEquals(
                "/a/.config/ferrohsm/x", Folders.of(Map.of("HOME", "/a"), "/b").expand("${config}/x"));
        assertEquals("/b/.local/share/ferrohsm/x", Folders.of(Map.of(), "/b").expand("${data}/x"));
        assertEquals(
                "/b/.config/ferrohsm/x",
                Folders.of(Map.of("HOME", "here"), "/b").expand("${config}/x"));
    }

    @Test
    void a_folder_that_is_named_needs_no_home() {
        Folders folders = Folders.of(Map.of("XDG_CONFIG_HOME", "/c", "XDG_DATA_HOME", "/d"), null);
        assertEquals("/c/ferrohsm /d/ferrohsm", folders.expand("${config} ${data}"));
    }

    /** Java calls the home of a user whom the system does not know "?". */
    @ParameterizedTest
    @ValueSource(strings = {"?", "", "home"})
    void without_a_home_its_folders_are_refused_and_others_are_not(String home) {
        Folders folders = Folders.of(Map.of("XDG_CONFIG_HOME", "relative"), home);
        assertFault(Fault.ARGUMENTS_BAD, () -> folders.expand("sqlite:${data}/store.db"), "set HOME");
        assertFault(Fault.ARGUMENTS_BAD, () -> folders.expand("${config}/seal.key"), "set HOME");
        assertEquals("/srv/store.db", folders.expand("/srv/store.db"));
    }
}
