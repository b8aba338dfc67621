// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ServiceFolderTest {
    private static final String SERVICE = "uid:64123";
    private static final ServiceFile FILE = new ServiceFile("1.sign-ins", SERVICE, "text");

    @TempDir
    Path folder;

    private Path home;
    private Path roots;

    @BeforeEach
    void folders() throws IOException {
        assumeTrue(Accounts.isRoot(), "only root can give files away");
        home = ofService(Files.createDirectory(folder.resolve("home")));
        roots = Files.createDirectory(folder.resolve("roots"));
    }

    private static Path ofService(Path path) throws IOException {
        Accounts.give(path, SERVICE);
        return path;
    }

    private ServiceFolder files(String clients) throws IOException {
        Path config =
                Files.writeString(folder.resolve("conf"), "serve.clients.folder = " + home.resolve(clients) + "\n");
        return new ServiceFolder(HsmConfig.load(Map.of("HOME", folder.toString(), "FERROHSM_CONF", config.toString())));
    }

    private static void assertRefused(String cause, Executable run) {
        String message = String.valueOf(assertThrows(CliException.class, run).getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void root_changes_nothing_of_its_own_behind_a_link_of_the_service() throws IOException {
        Path old = Files.writeString(roots.resolve(FILE.name()), "root's");
        ofService(Files.createSymbolicLink(home.resolve("clients"), roots));
        Files.createSymbolicLink(home.resolve("by-root"), Path.of("clients"));

        String cause = "to what belongs to root";
        assertRefused(cause, () -> files("clients").requireWritable(SERVICE));
        assertRefused(cause, () -> files("clients/below").requireWritable(SERVICE));
        assertRefused(cause, () -> files("clients").put(FILE));
        assertRefused(cause, () -> files("by-root").put(FILE));
        assertRefused(cause, () -> files("clients").update(1, () -> List.of(FILE)));
        assertRefused(cause, () -> files("clients").update(1, List::of));

        try (Stream<Path> all = Files.list(roots)) {
            assertEquals(List.of(old), all.toList());
        }
        assertEquals("root's", Files.readString(old));
    }

    @Test
    void root_takes_no_secret_from_a_file_of_its_own_to_which_the_service_links() throws IOException {
        Path token = Files.writeString(roots.resolve("ci.token"), "fhsc_1_ci_" + "0".repeat(64));
        Path link = Files.createSymbolicLink(
                ofService(Files.createDirectory(home.resolve("clients"))).resolve("ci.jwt"), token);
        assertEquals(1, files("clients").credentials(SERVICE).size());

        ofService(link);
        assertRefused("to what belongs to root", () -> files("clients").credentials(SERVICE));
    }

    @Test
    void the_links_of_root_and_those_of_the_service_to_its_own_folders_are_followed() throws IOException {
        Files.createSymbolicLink(home.resolve("by-root"), Path.of("../roots"));
        Path own = ofService(Files.createDirectory(folder.resolve("own")));
        ofService(Files.createSymbolicLink(home.resolve("by-service"), own));

        files("by-root").update(1, () -> List.of(FILE));
        files("by-service/new").update(1, () -> List.of(FILE));

        for (Path path : List.of(roots.resolve(FILE.name()), own.resolve("new"), own.resolve("new/" + FILE.name()))) {
            assertEquals(SERVICE, Accounts.owning(path));
        }
    }

    @Test
    void a_circle_of_links_is_refused() throws IOException {
        Files.createSymbolicLink(folder.resolve("circle"), Path.of("circle"));
        assertRefused("circle of links", () -> files("../circle").put(FILE));
    }
}
