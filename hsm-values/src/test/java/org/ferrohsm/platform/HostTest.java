// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HostTest {

    @Test
    void the_current_account_has_a_name_that_leads_back_to_it() {
        String account = Accounts.current();

        assertTrue(Accounts.isAccount(account), account);
        Accounts.userName(account).ifPresent(name -> assertEquals(Optional.of(account), Accounts.ofUser(name)));
        assertEquals(Optional.empty(), Accounts.ofUser("no such user"));
    }

    @Test
    void a_refusal_names_the_system_and_the_alternative() {
        assertEquals(
                "a PostgreSQL store needs Linux, and this is Windows 11: use a SQLite store here, or run the nodes on Linux and set remote",
                Feature.CLUSTER.refusal("Windows 11"));
    }

    @Test
    void a_windows_program_is_found_only_in_the_absolute_folders_of_the_path(@TempDir Path folder) throws IOException {
        Path git = Files.createFile(folder.resolve("git.exe"));
        String path = ";.;\"" + folder + "\"";
        assertEquals(git.toString(), Host.findExe("git", path));
        // Maven runs the tests in the folder that has this file.
        assertThrows(IOException.class, () -> Host.findExe("pom.xml", path));
    }

    @Test
    void paths_of_every_platform_are_told_from_urls() {
        assertTrue(Stream.of("/etc/keys", "C:\\keys", "c:/keys", "\\\\server\\keys")
                .allMatch(Locations::isAbsoluteAnywhere));
        assertTrue(Stream.of("https://host/keys", "keys", "C:keys", "").noneMatch(Locations::isAbsoluteAnywhere));
    }

    @Test
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs drive letters")
    void on_windows_the_variables_of_unix_shells_do_not_move_the_tokens() {
        Locations found =
                Locations.of(Map.of("LocalAppData", "C:\\local", "HOME", "D:\\home", "XDG_DATA_HOME", "D:\\data"));

        assertEquals(Optional.of(Path.of("C:\\local\\FerroHSM\\data")), found.data());
    }

    @Test
    void a_word_for_windows_has_nothing_that_either_shell_would_run() {
        assertEquals("C:\\Users\\zoë\\seal.key", WindowsShell.quote("C:\\Users\\zoë\\seal.key"));
        assertEquals("\"a'; calc & b\"", WindowsShell.quote("a'; calc & b"));
        assertEquals(
                "\"$([char]36)(calc)$([char]34)$([char]8221)$([char]37)$([char]10)$([char]92)\"",
                WindowsShell.quote("$(calc)\"\u201d%\n\\"));
        assertEquals("\"\"", WindowsShell.quote(""));
    }
}
