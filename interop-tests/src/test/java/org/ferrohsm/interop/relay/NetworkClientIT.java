// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.ferrohsm.interop.fixture.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only the C library does as a network client (src/test/c/network). {@link FailoverIT} has what it shares with Java. */
class NetworkClientIT {
    /** For the cases that start processes or wait for a timeout. */
    @Retention(RetentionPolicy.RUNTIME)
    @EnabledIfSystemProperty(named = "network.all", matches = "true", disabledReason = "make network-client runs it")
    private @interface Lengthy {}

    private static Cluster cluster;

    private Site site;
    private Home machine;
    private Path file;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new Cluster(folder);
        cluster.start();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        site = new Site(cluster, Site.Layout.ADDRESS_FOR_EACH_NODE, folder);
        file = site.remote();
        machine = new Home(folder).with("FERROHSM_REMOTE", file.toString()).with("FERROHSM_DEBUG", "1");
    }

    @AfterEach
    void remove() throws IOException {
        site.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sessions", "handles-without-sessions", "session-objects", "operations", "searches"})
    void a_move_takes_the_state_along(String scenario) throws IOException {
        run(scenario, "asan");
    }

    @Test
    void an_operation_that_has_given_output_or_an_iv_is_not_begun_again() throws IOException {
        machine.configure("gcm.iv = written");
        run("lost-operations", "asan");
    }

    @Test
    void a_lost_answer_stores_nothing_twice_and_keeps_the_programs_iv() throws IOException {
        run("lost-answers", "asan");
    }

    @Test
    @Lengthy
    void a_repeat_neither_spends_an_approval_nor_asks_for_another() throws IOException {
        site.cause("govern");
        machine.configure("approval.wait = 4");

        run("approval", "");

        assertEquals(List.of(), cluster.json("approval list --token governed").findValues("id"));
    }

    @Test
    void no_thread_sees_an_error_while_connections_end() throws IOException {
        run("threads", "asan");
    }

    @Test
    @Lengthy
    void threads_do_not_race_in_a_move() throws IOException {
        run("threads", "tsan");
    }

    @Test
    @Lengthy
    void an_outage_of_all_nodes_ends_an_operation_and_lets_sessions_be_closed() throws IOException {
        machine.configure("remote.timeout = 2");
        run("no-node", "asan");
    }

    @Test
    void a_logout_ends_every_search() throws IOException {
        run("logout", "asan");
    }

    @Test
    void the_slots_of_a_folder_have_the_numbers_of_their_files() throws IOException {
        site.cause("add-token");
        site.cause("unplug-spare");
        machine = machine.with("FERROHSM_REMOTE", site.remote().toString());
        check().failed().says("slot 0: " + file).says("slot 1: ");
        run("slots", "asan");
    }

    @Test
    void a_setting_without_effect_is_named_and_a_wrong_one_is_refused() {
        machine.configure("pin.tries = 3\napproval.wait = 5");
        check().succeeded()
                .says("pin.tries, daemon.linger-seconds: no effect here")
                .doesNotSay("approval.wait");
        machine.pkcs11Tool("-L").succeeded().says("pin.tries, daemon.linger-seconds: no effect here");

        machine.configure("gcm.iv = zeros");
        machine.pkcs11Tool("-L").failed().says("a setting is refused").says("gcm.iv");

        machine.configure("approval.wait = 5\nremote.call-timeout = 5");
        machine.pkcs11Tool("-L").failed().says("approval.wait must be shorter than remote.call-timeout");
    }

    @Test
    void a_signature_takes_one_round_trip_and_no_thread() throws IOException {
        run("trips", "");
    }

    @Test
    void no_pin_is_sent() throws IOException {
        run("pins", "");
    }

    @Test
    void a_forked_child_signs_without_the_file_and_leaves_its_parents_connections_alone() throws IOException {
        runWorkers("forks");
    }

    @Test
    void a_child_signs_although_another_thread_was_in_a_call_at_the_fork() throws IOException {
        assumeTrue(NetworkProgram.SANITIZER.isEmpty(), "a child can inherit a sanitizer's allocator locked, and hang");
        run("forks-beside-thread", "");
    }

    @Test
    void workers_spread_over_the_nodes() throws IOException {
        runWorkers("spread");
    }

    @Test
    @Lengthy
    void only_one_process_of_a_server_waits_for_a_silent_node() throws IOException {
        runWorkers("avoid");
        assertTrue(site.holds("other-tried-once"));
    }

    @ParameterizedTest
    @Lengthy
    @ValueSource(strings = {"renewal", "renewal-in-place"})
    void workers_that_cannot_open_the_file_get_a_renewed_credential(String scenario) throws IOException {
        site.cause("enrol");
        runWorkers(scenario);
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken-sockets", "finalize-while-waiting", "finalize-in-signal"})
    void a_host_may_end_what_the_library_is_using(String scenario) throws IOException {
        run(scenario, "asan");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit-in-signal", "exit-in-fork"})
    void a_signal_handler_that_cleans_up_does_not_wait_for_what_it_has_interrupted(String scenario) throws IOException {
        runWorkers(scenario);
    }

    @Test
    void a_node_with_a_wrong_certificate_is_skipped(@TempDir Path folder) throws IOException {
        Home other = new Home(folder, "serve.listen-remote = 127.0.0.1:0")
                .with("FERROHSM_MODE", "daemon")
                .with("FERROHSM_SOCKET", cluster.first().home.socket().toString());
        try (RunningService service = RunningService.start(other, "https://127.0.0.1:0")) {
            String wrong = "127.0.0.1:" + RunningNode.relayPortOf(service);
            String cause = "its certificate was not issued by the CA in the file";

            edit("nodes = ", "nodes = " + wrong + ", ");
            machine.asUser("--list-objects").succeeded();
            check().failed().says(wrong + ": not trusted: " + cause).says(": ready, round trip");

            edit("nodes = .*", "nodes = " + wrong);
            machine.asUser("--list-objects").failed().says("CKR_GENERAL_ERROR").says(cause);
        }
    }

    @Test
    @Lengthy
    void a_sealed_node_is_skipped(@TempDir Path folder) throws IOException {
        Home other = new Home(
                folder,
                "serve.listen-remote = 127.0.0.1:0",
                "serve.folder = " + cluster.certificate().getParent());
        other.ferrohsm("seal", "init", "paper", "--threshold", "2", "--share", "a", "--share", "b")
                .succeeded();
        try (Daemon daemon = other.daemon();
                RunningService service = RunningService.start(other, "https://127.0.0.1:0")) {
            String sealed = "127.0.0.1:" + RunningNode.relayPortOf(service);
            machine.configure("remote.timeout = 3");

            edit("nodes = ", "nodes = " + sealed + ", ");
            check().failed().says(sealed + ": not ready").says("sealed");
            machine.asUser("--list-objects").succeeded();

            edit("nodes = .*", "nodes = " + sealed);
            machine.asUser("--list-objects").failed().says("CKR_DEVICE_ERROR");
            assertEquals(143, daemon.terminate());
        }
    }

    @TestFactory
    Stream<DynamicTest> c_and_java_take_the_same_forms_of_the_file_and_its_ca()
            throws IOException, GeneralSecurityException {
        edit("(nodes = [^,]*),.*", "$1");
        // A DER file holds one certificate, so only the CA's stays.
        edit("(?s)-----BEGIN.*?-----END CERTIFICATE-----\\s*", "");
        RemoteFile written = RemoteFile.read(file);
        return RemoteFileForms.of(Files.readString(file)).stream()
                .map(form -> dynamicTest(form.name(), () -> {
                    Files.write(file, form.file());
                    Files.write(file.resolveSibling("my ca"), form.ca());
                    Outcome checked = check();
                    assertEquals(form.isRight() ? 0 : 2, checked.exit(), () -> form.name() + ": " + checked);
                    if (form.isRight()) {
                        checked.says("credential valid for 30 more days");
                        RemoteFile read = RemoteFile.read(file);
                        assertEquals(written.nodes(), read.nodes());
                        assertEquals(written.credential(), read.credential());
                        assertEquals(
                                written.authorities(),
                                read.authorities().stream().distinct().toList());
                    } else {
                        assertThrows(HsmException.class, () -> RemoteFile.read(file), form.name());
                    }
                }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format = 1        | format = 3              | has a format other than 1 or 2
            nodes =           | node =                  | has the unknown name "node"
            nodes = .*        | nodes = localhost       | has no port from 1 to 65535 for node 1
            fhsr_             | fhs_                    | does not begin with fhsr_
            (fhsr_.*)...      | $1                      | the credential is refused by
            -----END.*        | ''                      | ends in the middle of a certificate
            (?s)-----BEGIN.*  | ca-file = missing.crt   | missing.crt cannot be read: No such file
            (?m)^MII          | AAA                     | a certificate of the CA is damaged
            format = 1        | $0\\nname = example.org | its certificate is not for example.org
            """)
    void a_wrong_file_gets_one_sentence_and_opens_no_local_store(String right, String wrong, String cause)
            throws IOException {
        machine.write("ferrohsm.conf", new byte[0]);
        edit(right, wrong.replace("\\n", "\n"));

        Outcome outcome = machine.pkcs11Tool("-L").failed().says(cause).doesNotSay("fhsr_0");

        assertEquals(
                1,
                outcome.errors()
                        .lines()
                        .filter(line -> line.startsWith("ferrohsm:"))
                        .count());
        assertFalse(Files.exists(machine.store()));
    }

    @Test
    void a_name_server_that_never_answers_does_not_outlast_the_call_timeout() throws IOException {
        String source =
                Product.PROJECT.resolve("interop-tests/src/test/c/resolver.c").toString();
        machine.run("cc", "-D_GNU_SOURCE", "-shared", "-fPIC", source, "-o", "resolver.so", "-ldl")
                .succeeded();
        machine.with("LD_PRELOAD", machine.file("resolver.so").toString());

        machine.configure("remote.call-timeout = 4");
        edit("nodes = 127.0.0.1:(\\d+).*", "name = 127.0.0.1\nnodes = silent.test:1, answered.test:$1");
        machine.pkcs11Tool("-L").succeeded();

        machine.configure("remote.call-timeout = 1");
        edit("nodes = .*", "nodes = silent.test:1");
        machine.pkcs11Tool("-L").failed().says("the name server is too slow");
    }

    private void edit(String pattern, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }

    private Outcome check() {
        return machine.run(Product.built()
                .root()
                .resolve("lib/native/ferrohsm-client-check")
                .toString());
    }

    private void runWorkers(String scenario) throws IOException {
        assumeFalse(
                NetworkProgram.SANITIZER.equals("tsan"),
                "TSan does not see that a child resets the lock around OpenSSL");
        run(scenario, "asan");
    }

    /** Runs a scenario, and causes the failures that it asks for. */
    private void run(String scenario, String usualSanitizer) throws IOException {
        try (NetworkProgram program = new NetworkProgram(machine, scenario, usualSanitizer)) {
            for (String event = program.next("? "); event != null; event = program.next("? ")) {
                site.notice();
                site.cause(event);
                program.tell("");
            }
        }
    }
}
