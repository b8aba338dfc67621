// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.interop.fixture.CPrograms;
import org.ferrohsm.interop.fixture.Daemon;
import org.ferrohsm.interop.fixture.DaemonMode;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Outcome;
import org.ferrohsm.interop.fixture.Product;
import org.ferrohsm.interop.fixture.Sanitized;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls that the library holds back or answers itself, and the memory that it shares with a private daemon (src/test/c/batches). */
@ExtendWith(DaemonMode.class)
class BatchesIT {
    private static final String SEED = System.getProperty("batches.seed", "1");
    private static final String STEPS = System.getProperty("batches.steps", "600");
    private static final String LINGERING = "daemon.linger-seconds = 45";
    /** Round trips are counted on the socket. */
    private static final String SOCKET_ONLY = "daemon.shared-memory = false";

    private static final String APPROVE_A_POLICY = """
            cat >policy.json <<'END'
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [
              {"name": "rated", "keys": {"labels": ["rated"]}, "operations": ["sign"], "rate": {"uses": 3, "per": "PT1H"}},
              {"name": "approved", "keys": {"labels": ["approved"]}, "operations": ["sign"],
               "approvals": [{"group": "officers", "count": 1}]}]}
            END
            "$FERROHSM" approver enroll ann --group officers --public ann.key.pub --so-pin env:SO_PIN
            "$FERROHSM" policy apply policy.json --so-pin env:SO_PIN || [ $? = 17 ]
            request=$("$FERROHSM" approval list | awk 'NR == 2 { print $1 }')
            "$FERROHSM" approval approve "$request" --file policy.json --key ann.key --passphrase env:PIN --yes
            """;

    @TempDir
    Path folder;

    @Test
    void random_calls_get_the_same_answers_and_counts_as_in_embedded_mode() throws IOException {
        Home embedded = home("embedded").with("FERROHSM_MODE", "embedded");
        Home served = home("served");

        List<String> expected =
                run(embedded, library(), "sequence", SEED, STEPS).text().lines().toList();
        List<String> got = runSanitized(served, "asan", "sequence", SEED, STEPS)
                .text()
                .lines()
                .toList();

        assertIterableEquals(expected, got);
        Map<String, Long> counts = counts(embedded);
        assertFalse(counts.isEmpty());
        assertEquals(counts, counts(served));
    }

    @Test
    void a_private_daemon_serves_an_operation_in_one_round_trip() throws IOException {
        run(home("trips", SOCKET_ONLY), library(), "trips");
    }

    @Test
    void the_machines_daemon_does_too() throws IOException {
        Home home = home("trips", SOCKET_ONLY);
        try (Daemon daemon = home.daemon()) {
            run(home, library(), "trips");
            assertEquals(143, daemon.terminate());
        }
    }

    @Test
    void the_very_next_call_sees_what_another_process_has_changed() throws IOException {
        run(withApprovedPolicy(home("changes", SOCKET_ONLY, "approval.wait = 600")), library(), "changes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "embedded"})
    void a_waiting_call_prints_its_link_and_then_gets_its_result(String mode) throws IOException {
        Home home = withApprovedPolicy(home("notices", "approval.wait = 100", "serve.url = https://hsm.example/"));

        String errors =
                run(home.with("FERROHSM_MODE", mode), library(), "notices").errors();

        String notice = "ferrohsm: Waiting for approval: https://hsm.example/#/requests/[0-9a-f-]{36}";
        assertEquals(
                2,
                errors.lines().filter(line -> line.matches(notice)).distinct().count(),
                errors);
    }

    private static Home withApprovedPolicy(Home home) {
        home.with("FERROHSM", Product.built().command().toString())
                .with("PIN", Home.PIN)
                .with("SO_PIN", Home.SO_PIN);
        ApproverFiles.write(home.file("ann.key"), Home.PIN);
        home.run("sh", "-ec", APPROVE_A_POLICY).succeeded();
        return home;
    }

    @Test
    void programs_can_exit_cancel_threads_and_reuse_descriptors_while_calls_are_held() throws IOException {
        run(home("hosts", SOCKET_ONLY), library(), "hosts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"asan", "tsan"})
    void the_sanitizers_report_nothing_about_64_threads_and_forks(String sanitizer) throws IOException {
        assertEquals("", runSanitized(home("crowd"), sanitizer, "crowd").errors());
    }

    private Home home(String name, String... settings) throws IOException {
        Home home = new Home(Files.createDirectory(folder.resolve(name)), LINGERING, String.join("\n", settings))
                .byDefault();
        home.newToken(name);
        return home;
    }

    private static Path library() {
        return Product.built().library();
    }

    private static Outcome run(Home home, Path library, String... words) {
        List<String> line = new ArrayList<>(List.of(
                "timeout", "-s", "KILL", "200", CPrograms.named("batches").toString(), library.toString()));
        line.addAll(List.of(words));
        return home.run(line.toArray(String[]::new)).succeeded();
    }

    /** That library is not part of a tree from which it could start a daemon, so it is given the socket of one. */
    private static Outcome runSanitized(Home home, String sanitizer, String... words) {
        Sanitized built = Sanitized.with(sanitizer);
        home.pkcs11Tool("-L").succeeded();
        String socket = home.privateDaemons().get(0).log().toString().replaceAll("\\.log$", ".sock");
        home.with("FERROHSM_MODE", "daemon").with("FERROHSM_SOCKET", socket).with("LD_PRELOAD", built.runtime());
        home.with("ASAN_OPTIONS", "detect_leaks=0").with("TSAN_OPTIONS", "exitcode=66");
        try {
            return run(home, built.library(), words);
        } finally {
            home.byDefault().with("FERROHSM_SOCKET", "").with("LD_PRELOAD", "");
        }
    }

    /** The uses and failures of keys in the audit log, by operation. */
    private static Map<String, Long> counts(Home home) throws IOException {
        home.endPrivateDaemons();
        Outcome log =
                home.ferrohsm("audit", "show", "--json", "--tail", "1000000").succeeded();
        Map<String, Long> counts = new TreeMap<>();
        for (JsonNode record : new ObjectMapper().readTree(log.output())) {
            if (record.path("operation").asText().equals("KEY_USE_CLOSE")) {
                JsonNode detail = record.path("detail");
                for (String counted : List.of("uses", "failures")) {
                    counts.merge(
                            detail.path("operation").asText() + " " + counted,
                            detail.path(counted).asLong(),
                            Long::sum);
                }
            }
        }
        return counts;
    }
}
