// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.bridge.server.PrivateDaemons;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Host;
import org.ferrohsm.interop.fixture.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command uses the private daemon, and behaves as if it had opened the store itself. */
class CommandAndPrivateDaemonIT {
    private static final String LIST = "key list --pin env:PIN";

    @TempDir
    Path folder;

    private Home home;

    @BeforeEach
    void a_token_and_nothing_running() {
        home = new Home(folder, "daemon.linger-seconds = 600").byDefault().with("PIN", Home.PIN);
        home.newToken("first");
    }

    private Outcome ferrohsm(String line) {
        return home.ferrohsm(line.split(" "));
    }

    private Outcome withoutDaemon(String line) {
        home.with("FERROHSM_MODE", "embedded");
        try {
            return ferrohsm(line);
        } finally {
            home.byDefault();
        }
    }

    private ProcessHandle daemon() {
        List<PrivateDaemons.Log> running = home.privateDaemons();
        assertEquals(1, running.size(), running::toString);
        return ProcessHandle.of(running.get(0).process()).orElseThrow();
    }

    private void failsAsWithoutDaemon(String line) {
        Outcome served = ferrohsm(line).failed();
        Outcome alone = withoutDaemon(line);
        assertEquals(alone.exit(), served.exit());
        assertEquals(alone.errors(), served.errors());
    }

    @Test
    void commands_and_programs_share_a_daemon_and_the_log_tells_them_apart() {
        home.run(
                        "sh",
                        "-c",
                        "echo $$ >pid; exec \"$0\" key generate --type aes:256 --label made --pin env:PIN",
                        home.product().command().toString())
                .succeeded();
        ProcessHandle daemon = daemon();
        String actor = "cli " + System.getProperty("user.name") + "["
                + home.run("cat", "pid").text().strip() + "]";

        try (Host program = home.host().loggedIn(0)) {
            ferrohsm(LIST).succeeded().says("made");
            assertEquals(1, program.find(Cka.CKA_LABEL, "made".getBytes(UTF_8)));
        }

        assertEquals(daemon, daemon());
        ferrohsm("audit show").succeeded().says(actor).says("program=pid " + daemon.pid());
    }

    @Test
    void the_stores_file_can_be_copied_overwritten_and_deleted_between_two_commands() throws Exception {
        ferrohsm("key generate --type aes:256 --label earlier --pin env:PIN").succeeded();
        ProcessHandle daemon = daemon();
        assertFalse(Files.exists(Path.of(home.store() + "-wal")));
        byte[] copy = Files.readAllBytes(home.store());
        ferrohsm("key generate --type aes:256 --label later --pin env:PIN").succeeded();

        Files.write(home.store(), copy);
        ferrohsm(LIST).succeeded().says("earlier").doesNotSay("later");
        assertEquals(daemon, daemon());

        Files.delete(home.store());
        daemon.onExit().get(1, TimeUnit.MINUTES);
        assertFalse(Files.exists(home.store()));
    }

    @Test
    void a_remembered_pin_that_another_process_has_changed_is_wrong() {
        ferrohsm(LIST).succeeded();
        home.with("NEW", "another-1234");
        withoutDaemon("token set-pin --pin env:PIN --new-pin env:NEW").succeeded();

        failsAsWithoutDaemon(LIST);
        ferrohsm("key list --pin env:NEW").succeeded();
    }

    @Test
    void a_running_daemon_does_not_stand_in_for_a_seal_key_that_is_gone() throws IOException {
        ferrohsm(LIST).succeeded();
        Files.move(home.sealKey(), home.file("aside"));

        failsAsWithoutDaemon(LIST);
    }

    @Test
    void commands_that_start_at_once_after_a_kill_start_one_new_daemon() {
        ferrohsm("token list").succeeded();
        ProcessHandle killed = daemon();
        killed.destroyForcibly();
        killed.onExit().join();

        Outcome all = home.run(
                "sh",
                "-c",
                "for i in 1 2 3 4; do \"$0\" key generate --type aes:256 --label k$i --pin env:PIN & done; wait",
                home.product().command().toString());

        assertEquals(
                4, all.text().lines().filter(line -> line.startsWith("Created")).count(), all::toString);
        assertNotEquals(killed, daemon());
    }

    @Test
    void no_daemon_starts_if_a_seal_runs_a_program_which_needs_the_commands_variables() throws IOException {
        Path seals = Files.createDirectories(home.configuration().resolveSibling("seals"));
        Files.writeString(home.configuration(), "seal.folder = " + seals + "\n", StandardOpenOption.APPEND);
        Files.writeString(seals.resolve("vault.conf"), "type = transit\ncredentials-command = /bin/true\n");

        ferrohsm("token list").succeeded().says("first");
        assertEquals(List.of(), home.privateDaemons());
    }

    @Test
    void a_result_on_the_standard_output_is_alone_there() {
        ferrohsm("key generate --type ec:P-256 --label web --pin env:PIN").succeeded();
        String request = "\"$0\" cert self-sign web --subject CN=web --pin env:PIN --out /dev/stdout | cat";

        String text = home.run("sh", "-c", request, home.product().command().toString())
                .text();
        assertTrue(text.strip().matches("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----"), text);
    }

    @Test
    void in_a_deleted_folder_the_command_says_so() {
        String script = "mkdir gone && cd gone && rmdir ../gone && exec \"$0\" token list";
        Outcome outcome = home.run("sh", "-c", script, home.product().command().toString())
                .failed();
        assertTrue(outcome.errors().contains("ferrohsm: the current folder has been deleted"), outcome::toString);
    }

    @Test
    void a_configuration_on_the_standard_input_is_the_commands_alone() {
        home.run(
                        "sh",
                        "-c",
                        "exec \"$0\" --config /dev/stdin token list <\"$1\"",
                        home.product().command().toString(),
                        home.configuration().toString())
                .succeeded()
                .says("first");

        assertEquals(List.of(), home.privateDaemons());
    }

    @Test
    void no_daemon_starts_in_embedded_mode_or_without_an_idle_time() {
        withoutDaemon(LIST).succeeded();
        assertEquals(List.of(), home.privateDaemons());

        home.configure("daemon.linger-seconds = 0\n");
        ferrohsm(LIST).succeeded();
        assertEquals(List.of(), home.privateDaemons());
    }
}
