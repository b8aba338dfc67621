// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.interop.fixture.Store;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.ferrohsm.store.fixture.PostgresServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads nearly every kind of entry from stores that a release wrote with {@code released/entries.sh}. The clock is set back to that
 * time.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the stores name their place by a path in /proc")
@SuppressWarnings("NullAway.Init") // Each test begins with unpack.
class ReleasedEntriesTest {
    // Each store is a list of archives, which are unpacked over each other.
    private static final List<String> PLAIN = List.of("1.1.0/plain.zip");
    private static final List<String> ROTATED = List.of("1.1.0/plain.zip", "1.1.0/rotated.zip");
    private static final List<String> OTHERS = List.of("1.1.0/others.zip");

    static final List<List<String>> STORES = List.of(PLAIN, ROTATED, List.of("1.2.0/plain.zip"));

    /** The folder with the place and the anchor. The stores know both by their paths, so each test links this to its own copy. */
    private static final Path VOLUME = Path.of("/proc/self/cwd/target/released");

    private static final Path PLACE = VOLUME.resolve("place");

    @TempDir
    Path folder;

    private Node node;
    private @Nullable ServiceInThisJvm service;
    private JsonNode facts;
    private Web web;

    private void unpack(List<String> archives) throws IOException {
        node = new Node(folder, "sqlite:" + folder.resolve("store.db"));
        for (String archive : archives) {
            try (ZipFile zip = new ZipFile("src/test/resources/released/" + archive)) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (!entry.isDirectory()) {
                        node.write(entry.getName(), zip.getInputStream(entry).readAllBytes());
                    }
                }
            }
        }
        facts = new ObjectMapper().readTree(node.file("facts.json").toFile());
    }

    private void start() throws IOException {
        Clock clock = Clock.fixed(Instant.parse(fact("time")).plusSeconds(1), ZoneOffset.UTC);
        node.start(clock, UnaryOperator.identity());
        service = new ServiceInThisJvm(node.environment(), clock);
        web = new Web(service.url(), fact("token"));
    }

    private void open(List<String> store) throws IOException {
        unpack(store);
        Files.deleteIfExists(VOLUME);
        Files.createSymbolicLink(VOLUME, node.file("target/released"));
        Files.writeString(
                node.file("ferrohsm.conf"),
                "backup.to = %s\naudit.anchors = file:%s\nbackup.wait = 300\n"
                        .formatted(PLACE, VOLUME.resolve("anchor")),
                StandardOpenOption.APPEND);
        start();
    }

    @AfterEach
    void stop() throws IOException {
        if (service != null) {
            service.close();
        }
        node.close();
        Files.deleteIfExists(VOLUME);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void everything_is_listed_as_the_release_listed_it_and_the_log_verifies(List<String> store) throws IOException {
        open(store);

        ((ObjectNode) facts.required("listings")).remove("approval list");
        assertEquals(
                0, node.run("approval list --json").succeeded().json().size(), "the migration has closed the request");
        facts.required("listings")
                .properties()
                .forEach(listing -> assertHas(
                        listing.getValue(),
                        node.run(listing.getKey() + " --json").succeeded().json(),
                        listing.getKey()));
        assertHas(json("changes"), web.get("policy/changes").succeeded().json(), "changes");
        node.asUser("job start verify").succeeded();
        node.run("audit verify --require-anchor --archive {}", PLACE).succeeded();
    }

    /**
     * All releases have the same tables on PostgreSQL, and a copy takes the rows as they are. A node's clock must agree with the
     * database's, so this compares only what does not depend on the date.
     */
    @ParameterizedTest
    @FieldSource("STORES")
    void the_same_rows_open_on_postgres(List<String> store) throws IOException {
        unpack(store);
        String url = PostgresServer.shared().newStore();
        node.environment().put("FERROHSM_MODE", "embedded");
        node.run("store copy {}", url).succeeded();
        node.useStore(url);

        for (String listing : List.of(
                "key list --pin env:PIN",
                "key list --state archived --pin env:PIN",
                "user list",
                "approver list",
                "policy show")) {
            assertHas(
                    facts.required("listings").required(listing),
                    node.run(listing + " --json").succeeded().json(),
                    listing);
        }
        node.asUser("job start verify").succeeded();
        node.asUser("key sign web --in {} --out {}", node.file("facts.json"), node.file("signature"))
                .succeeded();
        node.run("audit verify --archive {}", node.file("target/released/place"))
                .succeeded();
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void requests_counts_and_kept_calls_go_on_where_the_release_left_them(List<String> store) throws IOException {
        open(store);

        assertEquals(fact("signature"), signatureAt(fact("used")));
        assertHas(
                json("used-request"),
                web.get("requests/" + json("used-request").path("id").asText())
                        .succeeded()
                        .json(),
                "request");
        assertTrue(web.get(fact("waiting")).text().contains("migrated"));

        sign("thrice").succeeded();
        assertEquals(403, sign("thrice").code());
        sign("checked").succeeded();

        Answer repeated = web.send(
                "POST", "keys/ledger/rotate", "{}", "Content-Type", "application/json", "Idempotency-Key", "once");
        assertHas(json("rotation"), repeated.succeeded().json(), "rotation");
        node.run("audit verify").succeeded();
    }

    @Test
    void keys_keep_their_values_settings_and_histories() throws IOException {
        open(ROTATED);

        assertEquals(
                base64("an order"),
                web.post("/v1/transit/decrypt/ledger", "{'ciphertext': '" + fact("ciphertext") + "'}")
                        .succeeded()
                        .json()
                        .at("/data/plaintext")
                        .asText());
        assertTrue(fact("kmip-answer").contains(HexFormat.of().withUpperCase().formatHex(fetchMaster())));
        assertFalse(web.send("DELETE", "/v1/transit/keys/ledger", "").done());
        web.send("DELETE", "/v1/transit/keys/scratch", "").succeeded();
        assertWrites("key export packages --format openpgp", "packages.asc");
        assertWrites("cert crl ca --newest", "ca.crl");

        assertEquals(
                17, node.asUser("key generate --type ec:P-256 --label gone").code(), "the name is protected");
        Path backup = node.file("store.backup");
        assertEquals(17, node.asUser("key recover gone --from {}", backup).code());
        assertEquals(17, node.asUser("key restore orders@2").code());
        approveAll();
        node.asUser("key recover gone --from {}", backup).succeeded();
        node.asUser("key restore orders@2").succeeded();
        assertEquals(202, sign("gone").code(), "the key has its tag again");
        node.asUser("key destroy guests").succeeded();
        node.run("audit verify").succeeded();
    }

    @Test
    void people_clients_and_issuers_keep_their_secrets() throws IOException {
        open(PLAIN);

        assertNotEquals(userPinFor(65533), userPinFor(65534), "the second account has given a wrong PIN");
        node.environment().put("OLGA_PIN", "olga:13572468");
        node.run("key list --pin env:OLGA_PIN").succeeded();
        assertEquals(
                "bob",
                new Web(web.url(), fact("invitation"))
                        .get("invitation")
                        .succeeded()
                        .json()
                        .path("person")
                        .asText());
        assertTrue(web.post("issuers/login/verify", "{'token': '" + fact("jwt") + "', 'audience': 'shop'}")
                .succeeded()
                .json()
                .path("valid")
                .asBoolean());
        String plan = node.asOfficer("apply {} --dry-run", node.file("acme.json"))
                .succeeded()
                .text();
        assertTrue(plan.contains("former") && plan.contains("--again"), plan);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void the_chain_of_the_release_is_continued_and_restored(List<String> store) throws IOException {
        open(store);
        List<Path> chains = filesInPlace(".backup");
        int increments = filesInPlace(".increment").size();

        assertTrue(node.runtime().upkeep().lastRun().isPresent());
        node.asUser("key generate --type aes:256 --label new").succeeded();
        node.run("maintain").succeeded();

        assertEquals(chains, filesInPlace(".backup"));
        assertTrue(filesInPlace(".increment").size() > increments);
        assertRestores(PLACE, "new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1.0/plain.zip", "1.2.0/plain.zip"})
    void the_backup_and_the_place_of_a_release_restore(String archive) throws IOException {
        unpack(List.of(archive));

        assertRestores(node.file("store.backup"), "gone");
        assertRestores(node.file("target/released/place"), "web");
    }

    /** An index that does not open is built again in silence, and would then have other bytes. */
    @Test
    void a_search_uses_the_index_of_the_release_and_its_unsaved_key_is_reported() throws IOException {
        unpack(OTHERS);
        byte[] index = indexBlock();
        start();

        assertEquals(
                1 + 4100,
                web.get("audit/report?key=ledger&kind=uses")
                        .succeeded()
                        .result()
                        .lines()
                        .count());
        assertArrayEquals(index, indexBlock());
        String findings = node.run("doctor").text();
        assertTrue(findings.matches("(?s).*\\b1 key made since .* is in no backup.*"), findings);
    }

    @Test
    void a_trial_copy_sends_nothing_and_a_retired_store_stays_closed() throws IOException {
        unpack(OTHERS);
        node.environment().put("FERROHSM_MODE", "embedded");
        Files.writeString(node.file("ferrohsm.conf"), "backup.to = " + node.file("place"), StandardOpenOption.APPEND);

        node.asUser("key generate --type aes:256 --label new --store sqlite:{}", node.file("trial.db"))
                .succeeded();
        String refusal = node.run("token list --store sqlite:{}", node.file("retired.db"))
                .text();

        assertFalse(Files.exists(node.file("place")));
        assertTrue(refusal.contains("was retired"), refusal);
    }

    /** Asserts that {@code now} has all that {@code then} had. A later release can add fields. */
    private static void assertHas(JsonNode then, JsonNode now, String path) {
        if (then.isObject()) {
            then.properties()
                    .forEach(field ->
                            assertHas(field.getValue(), now.path(field.getKey()), path + "/" + field.getKey()));
        } else if (then.isArray()) {
            // A difference no longer names the format of a first policy, which its text shows.
            ((ArrayNode) then).removeIf(line -> line.path("item").asText().equals("format"));
            assertEquals(then.size(), now.size(), () -> path + ": " + now);
            for (int i = 0; i < then.size(); i++) {
                assertHas(then.get(i), now.path(i), path + "/" + i);
            }
        } else {
            assertEquals(then, now, path);
        }
    }

    private void assertWrites(String command, String file) throws IOException {
        Path again = node.file(file + ".again");
        node.asUser(command + " --out {}", again).succeeded();
        assertEquals(Files.readString(node.file(file)), Files.readString(again));
    }

    private void assertRestores(Path source, String label) throws IOException {
        Path home = Files.createTempDirectory(folder, "copy");
        assertRestores(source, label, home, "sqlite:" + home.resolve("store.db"));
        assertRestores(
                source,
                label,
                Files.createTempDirectory(folder, "cluster"),
                PostgresServer.shared().newStore());
    }

    private void assertRestores(Path source, String label, Path home, String store) throws IOException {
        try (Node copy = new Node(home, store)) {
            String seal = ".config/ferrohsm/seal.key";
            copy.write(seal, Files.readAllBytes(node.file(seal)));
            copy.run("backup restore {}", source).succeeded();
            copy.start();

            copy.asUser("key show {}", label).succeeded();
            copy.asUser("key sign web --in {} --out {}", node.file("facts.json"), copy.file("signature"))
                    .succeeded();
            copy.run("audit verify").succeeded();
        }
    }

    /** The state of the user's PIN for another user of the daemon. */
    private String userPinFor(int uid) {
        String account = Caller.accountOf(uid);
        Application application = node.runtime()
                .newApplication(
                        new Caller(account, 1, "test", Caller.Privilege.CLIENT),
                        new Quota(account, 1 << 20, 1 << 20, true),
                        "");
        return node.runtime().slots().tokenInfo(application, 0).userPin();
    }

    private byte[] fetchMaster() {
        try (Cryptoki daemon = node.connect()) {
            KmipOperations kmip = daemon.administration().kmip();
            KmipOperations.Query master = new KmipOperations.Query(
                    new KmipOperations.Details(Optional.of("master"), List.of()), Optional.empty(), Optional.empty());
            UUID id = kmip.locate(fact("kmip-token"), master, 0, 1).ids().get(0);
            return kmip.fetch(fact("kmip-token"), id).value();
        }
    }

    private byte[] indexBlock() {
        try (Store store = new Store(node.file("store.db"))) {
            return (byte[]) store.column("SELECT value FROM entry WHERE name = 'audit.index.0'")
                    .get(0);
        }
    }

    private static List<Path> filesInPlace(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(PLACE)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private void approveAll() throws IOException {
        node.approveAll(ApproverKey.open(
                new Engines(), Files.readString(node.file("ann.key")), TestTokens.pin("correct horse battery staple")));
    }

    private Answer sign(String label) {
        return web.post("keys/" + label + "/sign", "{'data': '" + base64("an order") + "'}");
    }

    private String signatureAt(String result) {
        return web.get(result).succeeded().json().path("signature").asText();
    }

    private static String base64(String text) {
        return Web.base64(text.getBytes(UTF_8));
    }

    private String fact(String name) {
        return facts.required(name).asText();
    }

    private JsonNode json(String fact) throws IOException {
        return new ObjectMapper().readTree(fact(fact));
    }
}
