// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores and backups that releases wrote, with {@code released/write.sh}. The clock is set back to that time. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test begins with open.
class ReleasedStoresTest {
    static final List<String> GOVERNED =
            List.of("b9c3ed2/governed", "d413a0dd/governed", "1.0.0/governed", "1.2.0/governed");

    private static final Path STORES = Path.of("src/test/resources/released");
    private static final String MESSAGE = Web.base64("an order".getBytes(UTF_8));

    @TempDir
    Path folder;

    private Node node;
    private ServiceInThisJvm service;
    private JsonNode facts;
    private Web web;

    private void open(String store, boolean fromBackup) throws IOException {
        Path files = STORES.resolve(store);
        facts = new ObjectMapper().readTree(files.resolve("facts.json").toFile());
        node = new Node(folder, "sqlite:" + folder.resolve("store.db"));
        node.write(".config/ferrohsm/seal.key", Files.readAllBytes(files.resolve("seal.key")));
        if (fromBackup) {
            node.run("backup restore {}", files.resolve("store.backup")).succeeded();
        } else {
            try (InputStream packed = new GZIPInputStream(Files.newInputStream(files.resolve("store.db.gz")))) {
                node.write("store.db", packed.readAllBytes());
            }
        }
        Clock clock = Clock.fixed(Instant.parse(fact("time")).plusSeconds(1), ZoneOffset.UTC);
        node.start(clock, UnaryOperator.identity());
        service = new ServiceInThisJvm(node.environment(), clock);
        web = new Web(service.url(), fact("token"));
    }

    @AfterEach
    void stop() throws IOException {
        service.close();
        node.close();
    }

    @Test
    void versions_under_one_label_open_before_and_after_their_repair() throws IOException {
        open("b9c3ed2/transit", false);
        assertUnchanged();
        assertDataOpens();

        repair("orders", "images");

        assertEquals(List.of("images", "images@1", "orders", "orders@1", "orders@2"), labels());
        assertDataOpens();
        assertEquals(
                4,
                web.post("/v1/transit/keys/orders/rotate", "{}")
                        .succeeded()
                        .json()
                        .at("/data/latest_version")
                        .asInt());
        node.run("cert export images@1").succeeded();
        assertFalse(node.run("cert export images").done(), "the certificate is that of version 1");
    }

    @Test
    void the_tallies_of_an_old_log_begin_after_its_records() throws IOException {
        open("b9c3ed2/transit", false);
        node.run("audit checkpoint").succeeded();
        node.asUser("key generate --type aes:256 --label new").succeeded();
        Path file = node.file("disclosure");
        node.run("audit disclose --show what --out {}", file).succeeded();

        assertEquals(
                1,
                Files.readAllLines(file).stream()
                        .filter(row -> row.contains("| KEY_GENERATE"))
                        .count());
        assertFalse(Files.readString(file).contains("TOKEN_INIT"));
        node.run("audit verify").succeeded();
    }

    @ParameterizedTest
    @FieldSource("GOVERNED")
    void evidence_is_collected_from_an_old_store_and_its_log(String store) throws IOException {
        open(store, false);
        Path archive = node.file("evidence.zip");
        JsonNode checks = node.asUser("compliance collect --json --out {}", archive)
                .succeeded()
                .json()
                .path("checks");

        for (String check : List.of("intact-objects", "protected-keys", "approved-changes")) {
            assertEquals("met", checks.path(check).asText(), check);
        }
        assertEquals("not seen", checks.path("intact-log").asText(), "it is not damaged, but has no anchor");
        Path keys = Files.writeString(
                node.file("keys"), node.run("audit checkpoint --keys").result());
        node.run("compliance check {} --checkpoint-keys {}", archive, keys).succeeded();
    }

    @Test
    void two_keys_with_one_number_both_open_before_and_after_their_repair() throws IOException {
        open("b9c3ed2/twice", false);
        assertUnchanged();
        assertDataOpens();
        assertEquals(
                2, web.get("keys/orders").succeeded().json().path("versions").size());
        assertFalse(
                web.send("DELETE", "keys/orders?version=1", "", "If-Match", "*").done(), "that could mean either key");

        repair("orders", "images");

        assertEquals(4, Set.copyOf(labels()).size());
        assertDataOpens();
        node.asUser("key rotate orders").succeeded();
        assertEquals(
                2,
                web.post("keys/orders/encrypt", "{'plaintext': '" + MESSAGE + "'}")
                        .succeeded()
                        .json()
                        .path("version")
                        .asInt());
        assertDataOpens();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b9c3ed2/transit", "b9c3ed2/twice"})
    void a_backup_with_clashing_keys_restores_whole(String store) throws IOException {
        open(store, true);
        assertUnchanged();
        assertDataOpens();
    }

    @ParameterizedTest
    @FieldSource("GOVERNED")
    void the_clients_the_issuer_and_the_policy_still_apply_and_an_approval_has_ended(String store) throws IOException {
        open(store, false);
        assertUnchanged();

        assertEquals(401, new Web(service.url(), fact("revoked")).get("whoami").code());
        assertTrue(web.post("issuers/login/verify", "{'token': '" + fact("jwt") + "', 'audience': 'shop'}")
                .succeeded()
                .json()
                .path("valid")
                .asBoolean());
        web.post("issuers/login/tokens", "{}").succeeded();
        assertTrue(web.get(fact("result")).text().contains("migrated"));
        assertEquals(
                202,
                web.post("keys/release/sign", "{'data': '" + MESSAGE + "'}").code());
        assertTrue(node.asUser("key destroy release").text().contains("ask the release managers"));
    }

    @Test
    void requests_that_a_release_opened_are_closed_and_can_be_made_again() throws IOException {
        open("1.0.0/pending", false);

        for (String call : List.of("signature", "plaintext")) {
            assertTrue(web.get(fact(call)).text().contains("migrated"), call);
        }
        assertEquals(
                403, web.post("/v1/transit/decrypt/tenants", fact("tenant")).code());
        node.approveAll(ann("1.0.0/pending"));

        assertEquals(
                MESSAGE,
                web.post("/v1/transit/decrypt/tenants", fact("tenant"))
                        .succeeded()
                        .json()
                        .at("/data/plaintext")
                        .asText());
        assertEquals(
                403, web.post("/v1/transit/decrypt/tenants", fact("tenant")).code(), "the approval is spent");
        node.run("audit verify").succeeded();
    }

    @ParameterizedTest
    @FieldSource("GOVERNED")
    void hidden_versions_come_back_from_a_backup_with_the_old_approvers_key(String store) throws IOException {
        open(store, true);
        assertUnchanged();

        List<String> changes = List.of("key recall ledger@1", "key restore ledger@2", "key recall web@1");
        changes.forEach(change -> assertEquals(17, node.asUser(change).code(), change));
        node.approveAll(ann(store));
        changes.forEach(change -> node.asUser(change).succeeded());

        assertDataOpens();
        node.run("cert export web@1").succeeded();
    }

    @ParameterizedTest
    @FieldSource("GOVERNED")
    void a_destroyed_key_is_recovered_from_the_backup_of_a_release(String store) throws IOException {
        open(store, false);

        for (String change : List.of(
                "key recall web@1",
                "key recall ledger@1",
                "key purge ledger@2",
                "key destroy ledger",
                "key recover ledger --from " + STORES.resolve(store).resolve("store.backup"))) {
            if (!node.asUser(change).done()) {
                node.approveAll(ann(store));
                node.asUser(change).succeeded();
            }
        }

        assertDataOpens();
    }

    @ParameterizedTest
    @FieldSource("GOVERNED")
    void an_old_store_keeps_its_keys_and_clients_under_an_upgraded_policy(String store) throws IOException {
        open(store, false);

        Path policy = node.file("policy.json");
        node.run("policy upgrade --out {}", policy).succeeded();
        Answer asked = node.asOfficer("policy apply {}", policy);
        assertEquals(17, asked.code(), asked.text());
        node.approveAll(ann(store));
        node.asOfficer("policy apply {}", policy).succeeded();

        assertUnchanged();
        assertEquals(401, new Web(service.url(), fact("revoked")).get("whoami").code());
        web.post("issuers/login/tokens", "{}").succeeded();
        assertEquals(
                202,
                web.post("keys/release/sign", "{'data': '" + MESSAGE + "'}").code());
        node.run("backup create {}", node.file("backup")).succeeded();
    }

    private static ApproverKey ann(String store) throws IOException {
        return ApproverKey.open(
                new Engines(),
                Files.readString(STORES.resolve(store).resolve("ann.key")),
                TestTokens.pin("correct horse battery staple"));
    }

    private String fact(String name) {
        return facts.required(name).asText();
    }

    /** Keys and jobs are listed as the release listed them, every object is intact, and the log verifies. */
    private void assertUnchanged() {
        facts.required("listings").properties().forEach(listing -> {
            JsonNode now = node.asUser(listing.getKey() + " --json").succeeded().json();
            assertEquals(listing.getValue().size(), now.size(), listing.getKey());
            for (JsonNode then : listing.getValue()) {
                assertTrue(
                        now.valueStream()
                                .anyMatch(row -> then.propertyStream()
                                        .allMatch(field -> field.getValue().equals(row.get(field.getKey())))),
                        () -> then + " is not in " + now);
            }
        });
        node.asUser("job start verify").succeeded();
        node.run("audit verify").succeeded();
    }

    private void assertDataOpens() {
        for (JsonNode data : facts.required("data")) {
            String name = data.path("name").asText();
            if (data.has("signature")) {
                String signature = data.path("signature").asText();
                assertTrue(verifies(name, signature), data.toString());
                node.asUser(
                                "key verify {} --in {} --signature {}",
                                name,
                                node.write("message", Base64.getDecoder().decode(MESSAGE)),
                                node.write("signature", Web.bytes(data.path("signature"))))
                        .succeeded();
            } else {
                String ciphertext = "{'ciphertext': '" + data.path("ciphertext").asText() + "'}";
                assertEquals(
                        MESSAGE,
                        web.post("/v1/transit/decrypt/" + name, ciphertext)
                                .succeeded()
                                .json()
                                .at("/data/plaintext")
                                .asText());
                assertEquals(
                        MESSAGE,
                        web.post("keys/" + name + "/decrypt", ciphertext.replace("vault:", "fhsm:"))
                                .succeeded()
                                .json()
                                .path("plaintext")
                                .asText());
            }
        }
    }

    private boolean verifies(String name, String signature) {
        return web.post("/v1/transit/verify/" + name, "{'input': '" + MESSAGE + "', 'signature': '" + signature + "'}")
                .succeeded()
                .json()
                .at("/data/valid")
                .asBoolean();
    }

    /** Does what the doctor says, after which it has no more to say about repairs. */
    private void repair(String... names) {
        String advice = node.asUser("doctor --keys --json").text();
        for (String name : names) {
            assertTrue(advice.contains("key repair " + name), advice);
            node.asUser("key repair {}", name).succeeded();
        }
        String after = node.asUser("doctor --keys --json").text();
        assertFalse(after.contains("key repair"), after);
    }

    private List<String> labels() {
        return node.asUser("key list --json")
                .succeeded()
                .json()
                .valueStream()
                .filter(key -> !key.path("class").asText().contains("public"))
                .map(key -> key.path("label").asText())
                .sorted()
                .toList();
    }
}
