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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ferrohsm.bridge.server.PrivateDaemons;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Host;
import org.ferrohsm.interop.fixture.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where programs have their tokens by default: in a daemon that the first of them starts. */
class PrivateDaemonIT {
    private static final String HASH = "00".repeat(32);

    @TempDir
    Path folder;

    private Home home;

    @BeforeEach
    void a_token_and_nothing_running() {
        home = new Home(folder).byDefault();
        home.newToken("private");
    }

    @AfterEach
    void nothing_is_left() {
        home.endPrivateDaemons();
        assertEquals(List.of(), running());
    }

    private List<PrivateDaemons.Log> running() {
        return home.privateDaemons();
    }

    private PrivateDaemons.Log daemon() {
        List<PrivateDaemons.Log> found = running();
        assertEquals(1, found.size(), found::toString);
        return found.get(0);
    }

    @Test
    void programs_share_a_daemon_and_have_no_java_in_themselves() throws IOException {
        try (Host first = home.host().loggedIn(0);
                Host second = home.host().loggedIn(0)) {
            first.call("generate", "shared").ok();
            assertEquals(1, second.find(Cka.CKA_LABEL, "shared".getBytes(UTF_8)));
            for (Host host : List.of(first, second)) {
                assertFalse(Files.readString(Path.of("/proc/" + host.pid() + "/maps"))
                        .contains("libjvm"));
            }
            assertEquals("sqlite:" + home.store(), daemon().store());
        }
    }

    @Test
    void a_login_belongs_to_the_program_that_logged_in() {
        try (Host first = home.host().loggedIn(0);
                Host second = home.host()) {
            first.call("generate", "mine").ok();
            second.call("initialize").ok();
            second.call("open", "0").ok();
            assertEquals(0, second.find(Cka.CKA_LABEL, "mine".getBytes(UTF_8)));
        }
    }

    @Test
    void twenty_programs_that_start_at_once_start_one_daemon() {
        home.configure("daemon.linger-seconds = 60\n");
        Outcome all = home.run(
                "sh",
                "-c",
                "for i in $(seq 20); do pkcs11-tool --module " + home.product().library() + " -L 2>&1 & done; wait");
        assertEquals(
                20,
                all.text().lines().filter(line -> line.endsWith(": private")).count(),
                all::text);
        assertFalse(all.text().contains("error"), all::text);
        assertTrue(daemon().process() > 0);
    }

    @Test
    void where_no_java_is_found_all_programs_are_told_so() {
        home.with("FERROHSM_JAVA_HOME", "/nonexistent").with("FERROHSM_DEBUG", "1");
        try (Host host = home.host()) {
            assertEquals("CKR_GENERAL_ERROR", host.call("initialize").result());
            assertEquals(1, host.errors().lines().count(), host::errors);
            assertTrue(host.errors().contains("FERROHSM_JAVA_HOME is /nonexistent"), host::errors);
        }
        home.with("FERROHSM_JAVA_HOME", System.getenv().getOrDefault("FERROHSM_JAVA_HOME", ""));
    }

    @Test
    void programs_that_come_while_the_daemon_of_the_last_one_ends_are_served() {
        Outcome all = home.run(
                "sh",
                "-c",
                "for i in $(seq 12); do pkcs11-tool --module " + home.product().library()
                        + " -L || exit 1; sleep 0.$((i % 4)); done");
        assertEquals(
                12,
                all.succeeded()
                        .text()
                        .lines()
                        .filter(line -> line.endsWith(": private"))
                        .count());
    }

    @Test
    void what_a_store_needs_and_lacks_is_told_as_if_it_were_opened_in_the_program() throws IOException {
        Path aside = home.file("aside");
        Files.move(home.sealKey(), aside);
        home.with("FERROHSM_DEBUG", "1");
        try (Host host = home.host()) {
            assertEquals("CKR_GENERAL_ERROR", host.call("initialize").result());
            assertEquals(1, host.errors().lines().count(), host::errors);
            assertTrue(host.errors().contains(home.sealKey().toString()), host::errors);
        }
        Files.move(aside, home.sealKey());
        home.pkcs11Tool("-L").succeeded().says("private");
    }

    @Test
    void a_program_outlives_the_daemon_with_and_without_a_session() {
        try (Host logged = home.host().loggedIn(0);
                Host idle = home.host()) {
            logged.call("generate", "kept").ok();
            idle.call("initialize").ok();
            ProcessHandle process = ProcessHandle.of(daemon().process()).orElseThrow();
            process.destroyForcibly();
            process.onExit().join();
            idle.call("slots").ok();
            assertEquals("CKR_SESSION_HANDLE_INVALID", logged.call("sign", HASH).result());
            logged.call("open", "0").ok();
            logged.call("login", "user", Home.PIN).ok();
            assertEquals(1, logged.find(Cka.CKA_LABEL, "kept".getBytes(UTF_8)));
        }
    }

    @Test
    void a_new_store_in_the_place_of_another_has_a_daemon_of_its_own() throws IOException {
        try (Host host = home.host().loggedIn(0)) {
            host.call("generate", "old").ok();
            long before = daemon().process();
            for (String suffix : List.of("", "-wal", "-shm", "-rev")) {
                Files.deleteIfExists(Path.of(home.store() + suffix));
            }
            home.newToken("again");
            home.pkcs11Tool("-L").succeeded().says("again").doesNotSay("private");
            assertNotEquals(before, running().get(running().size() - 1).process());
            assertNotEquals("CKR_OK", host.call("generate", "lost").result());
        }
    }

    @Test
    void a_changed_configuration_holds_for_the_next_program() {
        try (Host host = home.host().loggedIn(0)) {
            home.configure("pin.argon2.memory-kib = 19456\nnode = elsewhere\n");
            home.pkcs11Tool("-L").succeeded().says("private");
            host.call("generate", "both").ok();
            home.asUser("-O").succeeded().says("both");
        }
    }

    @Test
    void without_its_socket_a_daemon_serves_those_that_it_has_and_others_get_another() throws IOException {
        try (Host host = home.host().loggedIn(0)) {
            Path log = daemon().log();
            Files.delete(Path.of(log.toString().replace(".log", ".sock")));
            home.pkcs11Tool("-L").succeeded().says("private");
            host.call("generate", "still").ok();
            home.asUser("-O").succeeded().says("still");
        }
    }

    @Test
    void a_program_that_only_looks_starts_and_makes_nothing_where_there_is_no_store() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Home nobody = new Home(empty).byDefault();
        String seen = nobody.pkcs11Tool("-L").succeeded().text();
        nobody.pkcs11Tool("-I").succeeded().says("FerroHSM");
        if (Files.isExecutable(Path.of("/usr/bin/p11tool"))) {
            nobody.run("p11tool", "--provider", nobody.product().library().toString(), "--list-tokens");
        }
        try (Stream<Path> files = Files.list(empty)) {
            assertEquals(List.of(nobody.configuration()), files.toList());
        }
        assertEquals(List.of(), nobody.privateDaemons());
        nobody.with("FERROHSM_MODE", "embedded");
        assertEquals(nobody.pkcs11Tool("-L").succeeded().text(), seen);
    }

    @Test
    void a_token_can_be_made_where_there_was_no_store() throws IOException {
        Home fresh = new Home(Files.createDirectory(folder.resolve("fresh"))).byDefault();
        try (Host host = fresh.host()) {
            host.call("initialize").ok();
            host.call("slots").ok();
            fresh.pkcs11Tool("--init-token", "--slot-index", "0", "--label", "first", "--so-pin", Home.SO_PIN)
                    .succeeded();
            host.call("open", "0").ok();
        }
        fresh.endPrivateDaemons();
    }

    @Test
    void a_daemon_has_nothing_of_its_starters_but_the_configuration() throws IOException {
        home.with("GIT_DIR", "/elsewhere").with("LD_LIBRARY_PATH", "/elsewhere").with("SECRET", "of a build");
        try (Host host = home.host().loggedIn(0)) {
            Path process = Path.of("/proc/" + daemon().process());
            String environment = Files.readString(process.resolve("environ"));
            for (String foreign : List.of("GIT_DIR", "LD_LIBRARY_PATH", "SECRET")) {
                assertFalse(environment.contains(foreign), environment);
            }
            assertEquals(Path.of("/"), Files.readSymbolicLink(process.resolve("cwd")));
            assertTrue(Files.readString(process.resolve("status")).contains("Umask:\t0077"));
            assertEquals("CKR_OK", host.call("slots").result());
        }
    }

    @Test
    void status_and_doctor_name_the_daemon_and_the_program_that_started_it() {
        try (Host host = home.host().loggedIn(0)) {
            String process = "Process " + daemon().process() + " serves sqlite:" + home.store();
            String starter = "started by host[" + host.pid() + "]";
            home.ferrohsm("daemon", "--status")
                    .succeeded()
                    .says(process)
                    .says(starter)
                    .says("1 connection;");
            home.ferrohsm("doctor").says(process).says("clients: host[" + host.pid() + "]; in use");
        }
    }

    @Test
    void a_store_in_memory_stays_in_the_program() throws IOException {
        Home memory = new Home(folder).byDefault().with("FERROHSM_STORE", "memory:");
        try (Host host = memory.host()) {
            host.call("initialize").ok();
            assertTrue(
                    Files.readString(Path.of("/proc/" + host.pid() + "/maps")).contains("libjvm"));
        }
    }

    @Test
    void no_other_user_reaches_the_socket_whoever_may_use_the_machines_daemon() throws IOException {
        home.configure("daemon.allow = nobody\n");
        try (Host host = home.host().loggedIn(0)) {
            Path folder = Objects.requireNonNull(daemon().log().getParent());
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
            assertEquals("CKR_OK", host.call("slots").result());
        }
    }
}
