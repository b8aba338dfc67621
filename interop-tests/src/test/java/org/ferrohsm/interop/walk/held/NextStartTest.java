// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.held;

import static org.ferrohsm.interop.walk.held.KeyServer.named;
import static org.ferrohsm.interop.walk.held.KeyServer.refused;
import static org.ferrohsm.interop.walk.held.KeyServer.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A policy neither breaks a KMIP client's usual cycle, nor takes its keys without a word. */
@Tag("slow")
class NextStartTest {
    private static final String GUARDED =
            "'administration': {'approvals': [{'group': 'all', 'count': 1}]}, 'default': 'allow', 'rules': [{'name': 'db', "
                    + "'keys': {'labels': ['db/*']}, 'operations': ['destroy'], 'approvals': [{'group': 'all', 'count': 1}]}]";
    private static final String NO_EXPORT =
            "'default': 'allow', 'rules': [{'name': 'keep', 'keys': {'labels': ['db/kept*']}, 'operations': ['export'], 'effect': 'deny'}]";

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

    private Path policy(String fields) {
        String text = "{'ferrohsm-policy': 3, 'version': 2, " + fields + "}";
        return server.node.write("next.json", text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** The manual's policy. */
    private void guard() {
        guard(GUARDED);
    }

    private void guard(String fields) {
        server.govern("'default': 'allow'");
        Path file = policy(fields);
        server.approved(() -> server.node.asOfficer("policy apply {}", file));
    }

    private void destroy(UUID key) {
        assertThrows(HsmException.class, () -> server.move(key, State.DESTROYED));
        server.approve();
        server.move(key, State.DESTROYED);
    }

    @Test
    void a_client_stores_a_name_again_after_each_approved_destroy() {
        guard();
        for (int seed : new int[] {1, 2, 1, 1}) {
            server.pass(Duration.ofSeconds(1));
            UUID key = server.kmip
                    .register(server.db, Kind.SYMMETRIC_KEY, value(seed), named("index"))
                    .id();

            assertEquals(List.of(key), server.locate(named("index")));
            assertArrayEquals(value(seed), server.fetch(key));
            destroy(key);
        }
    }

    @Test
    void a_client_renames_its_old_secret_and_gives_the_name_to_a_new_one_again_and_again() {
        guard();
        UUID current = server.register("volume");
        for (int round = 2; round < 5; round++) {
            UUID next = server.kmip
                    .register(server.db, Kind.SECRET_DATA, value(round), named("fresh"))
                    .id();
            server.edit(current, named("old"));
            server.edit(current, named("volume"));
            server.edit(current, named("old"));
            server.edit(next, named("volume"));
            destroy(current);
            current = next;

            assertEquals(List.of(next), server.locate(named("volume")));
            assertArrayEquals(value(round), server.fetch(next));
        }
    }

    @Test
    void a_client_cannot_put_a_known_value_under_a_name_whose_fetch_needs_approval() {
        UUID guarded = server.register("master");
        guard(GUARDED.replace("'destroy'", "'fetch'"));
        server.edit(guarded, named("aside"));
        UUID known = server.register("known");

        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.register("master"));
        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.edit(known, named("master")));
    }

    @Test
    void a_client_cannot_take_the_name_of_a_key_that_it_could_not_read() {
        server.node.asOfficer("client add db --replace --owner dba --allow kmip,create,edit --keys db/*");
        UUID hidden = server.kmip
                .create(server.db, Kind.SYMMETRIC_KEY, 256, named("hidden"))
                .id();
        server.node.asOfficer("client add db --replace --owner dba --allow {} --keys db/*", KeyServer.EVERY_RIGHT);
        String other = server.client("other", KeyServer.EVERY_RIGHT, "db/*");
        UUID foreign = server.kmip
                .register(other, Kind.SYMMETRIC_KEY, value(2), named("foreign"))
                .id();
        guard();
        server.edit(hidden, named("aside"));
        server.kmip.edit(other, foreign, server.kmip.describe(other, foreign).revision(), named("away"));

        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.register("hidden"));
        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.register("foreign"));
    }

    @Test
    void a_key_that_the_policy_would_never_let_out_is_not_let_in() {
        server.govern(NO_EXPORT);
        UUID free = server.register("free");

        refused(Fault.FUNCTION_REJECTED, "would not let the client fetch", () -> server.register("kept"));
        refused(
                Fault.FUNCTION_REJECTED,
                "would not let the client fetch",
                () -> server.kmip.create(server.db, Kind.SYMMETRIC_KEY, 256, named("kept")));
        refused(Fault.FUNCTION_REJECTED, "would not let the client fetch", () -> server.edit(free, named("kept")));
        assertEquals(List.of(free), server.locate(named("")));
    }

    @Test
    void the_operator_the_approvers_and_the_doctor_learn_that_a_policy_takes_keys() {
        server.register("kept-1");
        server.register("free");
        server.govern("'default': 'allow'");
        assertFalse(server.node.asUser("doctor --keys").text().contains("cannot fetch"));
        Path file = policy("'administration': {'approvals': [{'group': 'all', 'count': 1}]}, " + NO_EXPORT);
        String loss = "the client db can then no longer fetch its keys db/kept*";

        String said = server.node.asOfficer("policy apply {}", file).text();
        assertTrue(said.contains("Warning: " + loss), said);
        assertTrue(server.node.run("approval list --json").text().contains(loss));
        server.approve();
        server.node.asOfficer("policy apply {}", file).succeeded();

        said = server.node.asUser("doctor --keys").text();
        assertTrue(said.contains("the client db cannot fetch its key \"db/kept-1\": rule"), said);
    }

    @Test
    void a_tag_that_takes_a_key_from_its_client_is_described_so() {
        server.register("master");
        server.govern(NO_EXPORT.replace("'labels': ['db/kept*']", "'tags': ['kept']"));

        server.node.asUser("key tag db/master --tags kept");
        String requests = server.node.run("approval list --json").text();
        assertTrue(requests.contains("the client db then cannot fetch it (rule"), requests);
    }

    @Test
    void a_change_of_the_client_that_takes_its_keys_is_announced_and_found() {
        server.register("master");
        String loss = "Warning: the client db can then no longer fetch its keys db/*";
        String replace = "client add db --replace --owner dba --allow {} --keys {}";

        assertFalse(server.node.asOfficer(replace, "kmip,fetch", "*").text().contains("no longer"));
        server.node.asOfficer(replace, "kmip,fetch", "db/*");
        assertTrue(server.node.asOfficer(replace, "kmip,create", "db/*").text().contains(loss));
        assertTrue(server.node.asUser("doctor --keys").text().contains("it lacks the right"));
        server.node.asOfficer(replace, "kmip,fetch", "db/*");
        assertTrue(server.node.asOfficer("client remove db").text().contains(loss));
        assertTrue(server.node.asUser("doctor --keys").text().contains("it has been removed"));
    }
}
