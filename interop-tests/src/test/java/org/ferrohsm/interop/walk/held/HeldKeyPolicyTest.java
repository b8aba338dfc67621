// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.held;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.held.KeyServer.named;
import static org.ferrohsm.interop.walk.held.KeyServer.refused;
import static org.ferrohsm.interop.walk.held.KeyServer.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a policy can demand of a KMIP client. */
@Tag("slow")
class HeldKeyPolicyTest {
    private static final String QUORUM = "'approvals': [{'group': 'all', 'count': 1}]";

    @TempDir
    Path folder;

    private KeyServer server;

    @BeforeEach
    void start() {
        server = new KeyServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void rule(String operations, String terms) {
        server.govern("'default': 'allow', 'rules': [{'name': 'db', 'keys': {'labels': ['db/*']}, 'operations': ["
                + operations + "], " + terms + "}]");
    }

    private static void waits(Executable call) {
        assertNotNull(refused(Fault.FUNCTION_REJECTED, "approval", call).request());
    }

    @ParameterizedTest
    @EnumSource(names = {"DEACTIVATED", "COMPROMISED"})
    void the_administration_undoes_a_clients_revoke_also_after_a_destroy(State revoked) {
        rule("'destroy'", QUORUM);
        UUID key = server.active("master");
        server.move(key, revoked);
        assertThrows(HsmException.class, () -> server.move(key, State.ACTIVE));
        waits(() -> server.move(key, State.DESTROYED));
        server.approve();
        server.move(key, State.DESTROYED);
        server.node.asUser("key restore db/master");
        server.approve();
        String restored =
                server.node.asUser("key restore db/master").succeeded().text();
        assertTrue(restored.contains("`ferrohsm key resume` makes it active again"), restored);

        assertEquals(17, server.node.asUser("key resume db/master").code());
        String requests = server.node.run("approval list --json").succeeded().text();
        assertTrue(requests.contains("active again, although it is"), requests);
        assertEquals(revoked, server.state(key));
        server.approve();
        server.node.asUser("key resume db/master").succeeded();

        assertEquals(State.ACTIVE, server.state(key));
        assertArrayEquals(value(1), server.fetch(key));
    }

    @Test
    void the_public_key_of_a_pair_is_active_again_with_its_private_key() {
        ManagedObject pair = server.kmip.createPair(server.db, 2048, named("pair"), named(""));
        server.move(pair.id(), State.ACTIVE);
        server.move(pair.id(), State.COMPROMISED);

        server.node.asUser("key resume --unique-id {}", pair.id()).succeeded();

        assertEquals(State.ACTIVE, server.state(pair.otherHalf().orElseThrow()));
    }

    @Test
    void a_clients_destroy_loses_nothing_until_people_approve() {
        rule("'destroy'", QUORUM);
        UUID key = server.active("master");
        server.edit(key, named("renamed"));
        server.move(key, State.DEACTIVATED);

        waits(() -> server.move(key, State.DESTROYED));
        assertArrayEquals(value(1), server.fetch(key));
        server.approve();
        server.move(key, State.DESTROYED);

        assertEquals(List.of(), server.locate(named("")));
    }

    @ParameterizedTest
    @ValueSource(strings = {QUORUM, "'effect': 'deny'"})
    void a_policy_that_guards_destroying_but_not_initialising_gets_a_warning(String terms) throws IOException {
        rule("'destroy'", terms);
        assertFalse(server.node
                .run("policy check {}", folder.resolve("policy.json"))
                .succeeded()
                .text()
                .contains("erase"));
        String excepting = Files.readString(folder.resolve("policy.json"))
                .replace("\"administration\": {", "\"administration\": {\"except\": [\"initialise\"], ");
        String text = server.node
                .run("policy check {}", server.node.write("excepting.json", excepting.getBytes(UTF_8)))
                .succeeded()
                .text();

        assertTrue(text.contains("the SO alone can erase the token"), text);
    }

    @Test
    void a_client_cannot_rename_its_key_away_from_a_rule() {
        UUID key = server.active("master");
        server.govern(
                "'default': 'allow', 'rules': [{'name': 'db', 'keys': {'labels': ['db/master']}, 'operations': ['fetch'], 'effect': 'deny'}]");

        refused(Fault.FUNCTION_REJECTED, "", () -> server.edit(key, named("other")));
        refused(Fault.FUNCTION_REJECTED, "db", () -> server.fetch(key));
    }

    @Test
    void an_approval_is_for_one_fetch_of_one_key() {
        rule("'fetch'", QUORUM);
        UUID key = server.register("master");
        UUID other = server.register("other");

        waits(() -> server.fetch(key));
        server.approve();
        waits(() -> server.fetch(other));
        assertArrayEquals(value(1), server.fetch(key));
        waits(() -> server.fetch(key));
    }

    @Test
    void an_activation_covers_several_fetches_of_one_key() {
        rule("'fetch'", QUORUM + ", 'activation': {'uses': 2}");
        UUID key = server.register("master");

        waits(() -> server.fetch(key));
        server.approve();
        server.fetch(key);
        waits(() -> server.fetch(server.register("other")));
        server.fetch(key);
        waits(() -> server.fetch(key));
        assertEquals(
                2,
                server.node
                        .run("audit show --outcome done --key db/master")
                        .succeeded()
                        .result()
                        .lines()
                        .filter(line -> line.contains("fetched"))
                        .count());
    }

    @Test
    void a_rate_limits_fetches() {
        rule("'fetch'", "'rate': {'uses': 1, 'per': 'PT1H'}");
        UUID key = server.register("master");

        server.fetch(key);
        refused(Fault.FUNCTION_REJECTED, "", () -> server.fetch(key));
        server.pass(Duration.ofHours(2));
        assertArrayEquals(value(1), server.fetch(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'export'", "'decrypt'", "'encrypt'"})
    void fetching_is_no_way_round_a_rule_for_something_else(String operation) {
        UUID key = server.active("master");
        rule(operation, QUORUM);

        waits(() -> server.fetch(key));
    }

    @Test
    void a_policy_that_denies_by_default_needs_a_rule_for_fetch() {
        UUID key = server.active("master");
        server.govern(
                "'default': 'deny', 'rules': [{'name': 'db', 'keys': {'labels': ['db/*']}, 'operations': ['export', 'wrap']}]");

        refused(Fault.FUNCTION_REJECTED, "no rule covers fetch", () -> server.fetch(key));
        assertTrue(server.node
                .asUser("policy explain fetch --label db/master")
                .text()
                .contains("no rule covers fetch"));
    }

    @Test
    void a_compromised_key_is_fetched_only_with_the_quorum_of_administration() {
        server.govern("'default': 'allow'");
        UUID key = server.active("master");
        server.move(key, State.COMPROMISED);

        waits(() -> server.fetch(key));
        server.approve();
        assertArrayEquals(value(1), server.fetch(key));
    }

    @Test
    void a_client_does_not_end_an_emergency_stop() {
        server.govern("'default': 'allow'");
        UUID key = server.register("master");
        server.node.asUser("key suspend db/master").succeeded();

        assertThrows(HsmException.class, () -> server.move(key, State.ACTIVE));
        refused(Fault.KEY_FUNCTION_NOT_PERMITTED, "suspended", () -> server.fetch(key));
        server.approved(() -> server.node.asUser("key resume db/master"));
        assertArrayEquals(value(1), server.fetch(key));
    }

    @Test
    void a_client_cannot_rename_its_key_into_a_rule_that_frees_it() {
        UUID key = server.active("master");
        server.govern(
                "'default': 'allow', 'rules': [{'name': 'db', 'keys': {'labels': ['db/*']}, 'operations': ['export'], "
                        + QUORUM + "}, {'name': 'tests', 'keys': {'labels': ['db/test-*']}, 'operations': ['fetch']}]");

        refused(Fault.FUNCTION_REJECTED, "exempt", () -> server.edit(key, named("test-1")));
        waits(() -> server.fetch(key));
    }

    @Test
    void approvers_are_told_who_can_fetch_a_key_that_they_tag_and_what_a_new_client_inherits() {
        server.active("master");
        server.govern(
                "'default': 'allow', 'rules': [{'name': 'pay', 'keys': {'tags': ['pay']}, 'operations': ['sign'], "
                        + QUORUM + "}]");
        server.node.asOfficer("client remove db").succeeded();

        server.approved(() -> server.node.asOfficer("client add db --owner eve --allow kmip --keys db/*"));
        server.node.asUser("key tag db/master --tags pay");
        server.node.asOfficer("client add db --replace --owner eve --allow kmip,fetch --keys db/*");

        String requests = server.node.run("approval list --json").succeeded().result();
        assertTrue(requests.contains("the client db can fetch its value"), requests);
        assertTrue(requests.contains("it can fetch the keys of any earlier client with this name"), requests);
    }

    @Test
    void where_the_default_is_to_deny_a_client_cannot_rename_its_key_into_a_rule() {
        UUID key = server.active("master");
        server.govern(
                "'default': 'deny', 'rules': [{'name': 'db', 'keys': {'labels': ['db/*']}, 'operations': ['fetch']}, "
                        + "{'name': 'tmp', 'keys': {'labels': ['db/tmp-*']}, 'operations': ['destroy']}]");

        refused(Fault.FUNCTION_REJECTED, "exempt", () -> server.edit(key, named("tmp-1")));
        server.edit(key, named("main"));
    }

    @Test
    void a_rule_for_all_keys_does_not_shorten_the_stay_in_the_trash() {
        UUID key = server.register("master");
        server.govern("'default': 'allow', 'lifecycle': [{'trash': 'PT1H', 'purge-after': 'PT1H'}]");
        server.move(key, State.DESTROYED);

        server.pass(Duration.ofDays(29));
        assertTrue(server.node.asUser("job start purge").text().contains("stays in the trash until 2026-07-01"));

        server.approved(() -> server.node.asUser("key restore db/master"));
        assertEquals(List.of(key), server.locate(named("master")));
    }
}
