// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Root with a configuration or a seal's file that belongs to another account. */
@EnabledOnOs(OS.LINUX)
class OthersFilesTest extends LineTest {
    private static final String OTHER = "uid:4242";

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    private Path seal;

    OthersFilesTest() throws IOException {}

    @BeforeEach
    void makeSealFolder() throws IOException {
        assumeTrue(Accounts.isRoot());
        seal = Files.createDirectory(folder.resolve("seals")).resolve("other.conf");
        configure("seal.folder = %seals");
    }

    private String lines(String text) {
        return "\n"
                + text.replace(";", "\n")
                        .replace("SERVER", "http://127.0.0.1:" + server.getLocalPort())
                        .replace("%", folder + "/")
                + "\n";
    }

    private void configure(String text) throws IOException {
        Files.writeString(operator.configuration(), lines(text), StandardOpenOption.APPEND);
    }

    private void assertRefused(String line, String setting, Path file) {
        Outcome outcome = operator.runs(line.split(" "));
        assertNotEquals(0, outcome.code(), outcome::toString);
        assertContains(outcome.err(), "root does not use " + setting + " in " + file);
        assertContains(outcome.err(), "belongs to " + OTHER + ": run this as the file's owner");
    }

    @ParameterizedTest
    @CsvSource({
        "module, type = pkcs11;module = %library.so;token = t;key = k;pin-file = other.conf",
        "tcti, type = tpm;tcti = cmd:touch %ran",
        "credentials-command, type = transit;address = SERVER;key = k;credentials-command = /usr/bin/touch %ran"
    })
    void root_starts_no_code_that_another_accounts_seal_names(String setting, String text) throws IOException {
        Accounts.give(Files.writeString(seal, lines(text)), OTHER);
        assertRefused("seal add other", setting, seal);
        assertFalse(Files.exists(folder.resolve("ran")));
    }

    @Test
    void a_command_in_roots_own_file_runs_unless_the_folder_is_another_accounts() throws IOException {
        Files.writeString(
                seal, lines("type = transit;address = SERVER;key = k;credentials-command = /usr/bin/touch %ran"));
        Accounts.give(seal.resolveSibling(""), OTHER);
        assertRefused("seal add other", "credentials-command", seal);
        Accounts.give(seal.resolveSibling(""), Accounts.current());
        operator.runs("seal", "add", "other");
        assertTrue(Files.exists(folder.resolve("ran")));
    }

    @ParameterizedTest
    @CsvSource({"engine.jar, engine = bc-fips;engine.jar = %module.jar", "a git anchor, audit.anchors = GIT:%anchor"})
    void root_starts_no_code_that_another_accounts_configuration_names(String setting, String text) throws IOException {
        configure(text);
        Accounts.give(operator.configuration(), OTHER);
        assertRefused("token list", setting, operator.configuration());
    }

    @Test
    void root_still_uses_files_that_name_no_code() throws IOException {
        configure("audit.anchors = file:%anchor");
        Accounts.give(operator.configuration(), OTHER);
        Accounts.give(Files.writeString(seal, lines("type = file;path = %other.key")), OTHER);
        run(ExitCode.OK, "seal add other");
        run(ExitCode.OK, "audit verify");
    }
}
