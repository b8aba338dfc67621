// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.held;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.held.KeyServer.named;
import static org.ferrohsm.interop.walk.held.KeyServer.refused;
import static org.ferrohsm.interop.walk.held.KeyServer.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the token predicts about a fetch is what happens, also under a rule that names the client's owner. */
@Tag("slow")
class FetchRuleForOwnerTest {
    private static final String LOSS = "the client db can then no longer fetch its keys db/*";
    private static final String GAIN = "the client db can then fetch its keys db/*";
    private static final String ADMINISTRATION = "'administration': {'approvals': [{'group': 'all', 'count': 1}]}, ";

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

    private static String fetchFor(String owner) {
        return "'default': 'allow', 'rules': [{'name': 'db', 'keys': {'labels': ['db/*']}, 'operations': ['fetch'], "
                + "'accounts': ['owner:" + owner + "']}]";
    }

    private Path write(String name, String json) {
        return server.node.write(name, json.replace('\'', '"').getBytes(UTF_8));
    }

    private Path nextPolicy(String fields) {
        return write("next.json", "{'ferrohsm-policy': 3, 'version': 2, " + ADMINISTRATION + fields + "}");
    }

    private String replaceOwners(String options) {
        return replaceOwners(options, "db/*");
    }

    private String replaceOwners(String options, String patterns) {
        return server.node
                .asOfficer(
                        "client add db --replace " + options + " --allow {} --keys {}", KeyServer.EVERY_RIGHT, patterns)
                .text();
    }

    /** Applies a file that has the client with this owner, after {@code moreFields} of the token. */
    private String apply(String moreFields, String owner) {
        return apply(moreFields, owner, List.of("db"));
    }

    private String apply(String moreFields, String owner, List<String> clients) {
        String fields = "{'owners': ['" + owner + "'], 'keys': ['db/*'], 'allow': ['"
                + KeyServer.EVERY_RIGHT.replace(",", "', '") + "']}";
        Path file = write(
                "hsm.json",
                "{'ferrohsm-apply': 1, 'tokens': {'acme': {" + moreFields
                        + "'people': {'ann': {'groups': ['all'], 'keys': {'ann': 'ann.pub'}}}, "
                        + clients.stream()
                                .map(name -> "'" + name + "': " + fields)
                                .collect(Collectors.joining(", ", "'clients': {", "}}}}")));
        String said = server.node.asOfficer("apply {} --pin env:PIN", file).text();
        assertTrue(requests().contains("apply a change to"), said);
        return said;
    }

    /** Adds clients like db, and returns their names with that one last. */
    private List<String> addClients(int count) {
        List<String> names = IntStream.range(0, count).mapToObj(i -> "app" + i).toList();
        names.forEach(name -> server.node
                .asOfficer("client add {} --owner dba --allow {} --keys db/*", name, KeyServer.EVERY_RIGHT)
                .succeeded());
        return Stream.concat(names.stream(), Stream.of("db")).toList();
    }

    private String requests() {
        return server.node.run("approval list --json").text();
    }

    private static void assertSays(String words, String text) {
        assertTrue(text.contains(words), text);
    }

    private static void assertLacks(String words, String text) {
        assertFalse(text.contains(words), text);
    }

    @Test
    void a_client_of_that_owner_stores_renames_and_fetches_a_key() {
        server.govern(fetchFor("dba"));

        UUID key = server.register("fresh");
        server.edit(key, named("master"));

        assertArrayEquals(value(1), server.fetch(key));
    }

    @Test
    void a_client_of_another_owner_is_refused_a_new_key_for_the_reason_that_its_fetch_gets() {
        UUID old = server.register("old");
        server.govern(fetchFor("ops"));
        String reason = "client:db owner:dba is not among owner:ops";

        refused(Fault.FUNCTION_REJECTED, reason, () -> server.fetch(old));
        refused(Fault.FUNCTION_REJECTED, reason, () -> server.register("new"));
        assertSays(reason, server.node.asUser("doctor --keys").text());
    }

    @Test
    void the_doctor_finds_no_fault_with_a_key_that_the_client_can_fetch() {
        server.register("master");
        server.govern(fetchFor("dba"));

        assertLacks("cannot fetch", server.node.asUser("doctor --keys").text());
    }

    @Test
    void a_policy_that_admits_the_owner_takes_no_key() {
        server.govern("'default': 'allow'");

        String said = server.node
                .asOfficer("policy apply {}", nextPolicy(fetchFor("dba")))
                .text();

        assertLacks("no longer", said + requests());
        assertSays("put version 2 of the policy in force", requests());
    }

    @Test
    void a_policy_that_stops_admitting_the_owner_is_announced() {
        server.govern(fetchFor("dba"));

        String said = server.node
                .asOfficer("policy apply {}", nextPolicy(fetchFor("ops")))
                .text();

        assertSays("Warning: " + LOSS, said);
        assertSays(LOSS, requests());
    }

    @Test
    void a_tag_under_a_rule_for_the_owner_takes_no_key() {
        server.register("master");
        server.govern(fetchFor("dba").replace("'labels': ['db/*']", "'tags': ['kept']"));

        server.node.asUser("key tag db/master --tags kept");

        assertSays("db/master", requests());
        assertLacks("cannot fetch", requests());
    }

    @Test
    void a_client_cannot_put_a_known_value_under_a_name_that_its_owner_fetches_with_approval() {
        UUID guarded = server.register("master");
        server.govern("'default': 'allow'");
        Path policy = nextPolicy(
                fetchFor("dba").replace("'accounts'", "'approvals': [{'group': 'all', 'count': 1}], 'accounts'"));
        server.approved(() -> server.node.asOfficer("policy apply {}", policy));
        server.edit(guarded, named("aside"));
        UUID known = server.register("known");

        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.register("master"));
        refused(Fault.FUNCTION_REJECTED, "protects the name", () -> server.edit(known, named("master")));
    }

    @Test
    void replacing_the_owner_that_the_rule_names_is_announced() {
        server.govern(fetchFor("dba"));

        assertSays("Warning: " + LOSS, replaceOwners("--owner ops"));
        assertSays(LOSS, requests());
    }

    @Test
    void approvers_learn_that_a_new_owner_lets_the_client_fetch() {
        server.govern(fetchFor("ops"));

        assertLacks("no longer", replaceOwners("--owner dba --owner ops"));
        assertSays(GAIN, requests());
    }

    @Test
    void a_harmless_first_pattern_does_not_stand_for_the_whole_gain() {
        server.govern(fetchFor("ops"));

        replaceOwners("--owner ops", "db/scratch,db/*");

        assertSays("the client db can then fetch its keys db/scratch, its keys db/*", requests());
    }

    @Test
    void a_gain_is_announced_if_the_patterns_of_the_client_and_the_rule_only_overlap() {
        server.govern(fetchFor("ops").replace("db/*", "db/prod-*"));

        replaceOwners("--owner ops", "db/tmp-*,db/*master");

        assertSays("the client db can then fetch its keys db/*master that match db/prod-*", requests());
    }

    @Test
    void a_loss_is_announced_if_the_patterns_of_the_client_and_the_rule_only_overlap() {
        server.govern(fetchFor("dba").replace("db/*", "*/master"));

        assertSays("Warning: " + LOSS + " that match */master", replaceOwners("--owner ops"));
        assertSays(LOSS + " that match */master", requests());
    }

    @Test
    void the_request_for_a_policy_names_every_client_that_loses_keys() {
        List<String> clients = addClients(3);
        server.govern(fetchFor("dba"));

        server.node.asOfficer("policy apply {}", nextPolicy(fetchFor("ops")));

        String shown = requests();
        clients.forEach(name -> assertSays("the client " + name + " can then no longer fetch", shown));
    }

    @Test
    void other_grants_that_fill_a_request_do_not_hide_a_gain() {
        server.govern(fetchFor("ops"));

        replaceOwners(
                IntStream.range(0, 17).mapToObj(i -> "--owner o" + i + " ").collect(Collectors.joining())
                        + "--owner ops",
                "db/*"
                        + IntStream.range(0, 9)
                                .mapToObj(i -> ",db/" + i + "x".repeat(55))
                                .collect(Collectors.joining()));

        assertSays("more things, which do not fit here", requests());
        assertSays(GAIN, requests());
    }

    @Test
    void an_owner_that_no_rule_names_changes_no_fetch() {
        server.govern(fetchFor("dba"));

        assertLacks("can then", replaceOwners("--owner dba --owner ops") + requests());
        assertSays("change the client db", requests());
    }

    @Test
    void a_file_that_replaces_the_owner_that_the_rule_names_is_announced() {
        server.govern(fetchFor("dba"));

        assertSays("Warning: " + LOSS, apply("", "ops"));
        assertSays(LOSS, requests());
    }

    @Test
    void approvers_learn_that_the_owner_in_a_file_lets_the_client_fetch() {
        server.govern(fetchFor("ops"));

        assertLacks("no longer", apply("", "ops"));
        assertSays(GAIN, requests());
    }

    @Test
    void many_other_clients_in_a_file_do_not_hide_a_gain() {
        List<String> clients = addClients(12);
        server.govern(fetchFor("ops"));

        apply("", "ops", clients);

        String shown = requests();
        clients.forEach(name -> assertSays("the client " + name + " can then fetch", shown));
    }

    @Test
    void losses_that_do_not_fit_are_counted_and_do_not_stop_a_new_policy() {
        List<String> clients = addClients(12);
        server.govern("'default': 'allow'");
        Path second = nextPolicy(fetchFor("dba"));
        server.approved(() -> server.node.asOfficer("policy apply {}", second));
        // Each loss quotes these accounts, so only five fit.
        String others = IntStream.range(10, 60)
                .mapToObj(i -> "somebody-elsewhere-" + i)
                .collect(Collectors.joining("', 'owner:"));
        write("next.json", "{'ferrohsm-policy': 3, 'version': 3, " + ADMINISTRATION + fetchFor(others) + "}");

        assertSays("Warning: " + LOSS, apply("'policy': 'next.json', ", "dba", clients));

        assertSays("the client app0 can then no longer fetch", requests());
        assertSays("further changes to what clients can fetch, which do not fit here: 8", requests());
    }

    @Test
    void a_file_whose_policy_takes_keys_from_an_unchanged_client_is_announced() {
        server.govern(fetchFor("dba"));
        nextPolicy(fetchFor("ops"));

        assertSays("Warning: " + LOSS, apply("'policy': 'next.json', ", "dba"));
        assertSays(LOSS, requests());
    }

    @Test
    void a_file_that_replaces_the_owner_in_both_the_client_and_the_rule_changes_no_fetch() {
        server.govern(fetchFor("dba"));
        nextPolicy(fetchFor("ops"));

        assertLacks("can then", apply("'policy': 'next.json', ", "ops") + requests());
    }
}
