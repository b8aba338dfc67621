// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.fixture.FaultyNetwork;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What calls cost on PostgreSQL with the features that production has: version 2 of the policy, a place, an anchor and HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RoundTripsTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}]},
             "rules": [{"name": "keep", "keys": {"labels": ["signer"]}, "operations": ["destroy", "export"], "effect": "deny"},
                       {"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "officers", "count": 1}]}]}
            """;

    private final AtomicInteger keys = new AtomicInteger();
    private final PostgresServer server = PostgresServer.shared();
    private final String url = server.newStore();
    private final Voter olga = Voter.of("olga", "officers");
    private UUID token;
    private FaultyNetwork network;
    private Site site;
    private Web app;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        network = new FaultyNetwork(server.port());
        site = new Site(
                folder,
                Map.of(
                        "store", PostgresServer.at(url, network.port()),
                        "backup.to", folder.resolve("place").toString(),
                        "audit.anchors", "file:" + folder.resolve("anchor")));
        app = site.client("app", "*", Right.CREATE, Right.SIGN, Right.ENCRYPT);
        app.create("signer", "ec:P-256");
        govern();
        // The trees of a small token have fewer pages.
        for (int i = 0; i < 100; i++) {
            create();
        }
    }

    private void govern() {
        GovernanceService governance = site.runtime.governance();
        Session officer = site.login(site.runtime.newApplication("officer"), Cku.CKU_SO, "officer");
        token = officer.access().token();
        governance.enroll(officer, olga.approver());
        byte[] policy = POLICY.getBytes(StandardCharsets.UTF_8);
        approve(Objects.requireNonNull(assertThrows(HsmException.class, () -> governance.apply(officer, policy))
                .request()));
        governance.apply(officer, policy);
    }

    private void approve(UUID request) {
        GovernanceService governance = site.runtime.governance();
        governance.vote(
                token,
                request,
                olga.vote(governance.request(token, request).orElseThrow().request(), Verdict.APPROVE));
    }

    @AfterAll
    void stop() throws IOException {
        site.close();
        network.close();
    }

    private void create() {
        app.create("key" + keys.incrementAndGet(), "aes:256");
    }

    private void sign() {
        app.post("keys/signer/sign", "{'data':'AAAA'}").expect(200);
    }

    @Test
    void common_calls_need_few_round_trips() {
        assertEquals(1, network.roundTrips(this::sign));
        assertAtMost(5, network.roundTrips(this::create, this::sign));
        assertAtMost(28, network.roundTrips(this::create));
    }

    private static void assertAtMost(int budget, int trips) {
        assertTrue(trips <= budget, trips + " round trips");
    }

    @Test
    void a_rehearsal_needs_no_lock_and_makes_no_key() throws SQLException {
        try (Connection other = server.connect();
                Statement lock = other.createStatement()) {
            lock.execute("BEGIN; SELECT FROM " + PostgresServer.schema(url) + ".state FOR UPDATE");
            assertEquals(Status.PLANNED, apply("rehearsed", 20, Mode.DRY_RUN).status());
        }
        app.post("keys/rehearsed0/encrypt", "{'plaintext':'AAAA'}").expect(404);
    }

    @Test
    void a_rehearsed_change_is_carried_out_with_all_its_keys() {
        approve(apply("applied", 50, Mode.APPLY).request().orElseThrow());
        assertEquals(Status.APPLIED, apply("applied", 50, Mode.APPLY).status());
        for (int number = 0; number < 50; number++) {
            app.post("keys/applied" + number + "/encrypt", "{'plaintext':'AAAA'}")
                    .expect(200);
        }
    }

    private Outcome apply(String prefix, int count, Mode mode) {
        String keys = IntStream.range(0, count)
                .mapToObj(number -> "\"" + prefix + number + "\": {\"type\": \"aes:256\"}")
                .collect(Collectors.joining(","));
        byte[] file = ("{\"ferrohsm-apply\": 1, \"tokens\": {\"test\": {\"keys\": {" + keys + "}}}}")
                .getBytes(StandardCharsets.UTF_8);
        site.runtime.beginCall();
        try {
            return site.admin
                    .changes()
                    .apply(
                            site.so,
                            new Declaration(
                                    Path.of("ferrohsm.json").toAbsolutePath().toString(), file, List.of(), ""),
                            new Options(mode, false, false, Optional.empty(), "service", List.of()));
        } finally {
            site.runtime.endCall();
        }
    }
}
