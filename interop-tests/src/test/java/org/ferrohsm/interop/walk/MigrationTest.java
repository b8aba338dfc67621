// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ferrohsm.core.backup.Manifest;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.StoreMaintenance;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates stores that releases wrote, whose token has a policy of format 1 and an approval that is not used yet. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test begins with unpack.
class MigrationTest {
    private static final Path STORES = Path.of("src/test/resources/released");
    private static final String LAST = "1.2.0/governed";
    private static final int NEEDS_APPROVAL = 17;

    @TempDir
    Path folder;

    private Node node;
    private JsonNode facts;

    private void unpack(String store) throws IOException {
        Path files = STORES.resolve(store);
        facts = new ObjectMapper().readTree(files.resolve("facts.json").toFile());
        node = new Node(folder, "sqlite:" + folder.resolve("store.db"));
        node.environment().put("FERROHSM_MODE", "embedded");
        node.write(".config/ferrohsm/seal.key", Files.readAllBytes(files.resolve("seal.key")));
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(files.resolve("store.db.gz")))) {
            node.write("store.db", packed.readAllBytes());
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Connection database() throws SQLException {
        return DriverManager.getConnection("jdbc:" + node.store());
    }

    private int number(String query) throws SQLException {
        try (Connection database = database();
                Statement statement = database.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertTrue(row.next());
            return row.getInt(1);
        }
    }

    private boolean isProtectedAgainstRollbacks() throws SQLException {
        return number("SELECT count(*) FROM entry WHERE name = 'governance/entries'") == 1;
    }

    private static void assertSays(Answer answer, String... words) {
        String text = answer.text().replaceAll("\\s+", " ");
        for (String each : words) {
            assertTrue(text.contains(each), () -> each + " is not in " + text);
        }
    }

    private void assertWholeAndTightened() {
        assertEquals(
                facts.at("/listings/key list").findValuesAsText("label").stream()
                        .sorted()
                        .toList(),
                node.asUser("key list --json").succeeded().json().findValuesAsText("label").stream()
                        .sorted()
                        .toList());
        node.asUser("job start verify").succeeded();
        assertSays(node.run("policy show").succeeded(), "\"ferrohsm-policy\": 1");
        assertEquals(
                NEEDS_APPROVAL,
                node.asUser("cert self-sign release --subject CN=other").code());
        assertEquals(
                NEEDS_APPROVAL, node.run("audit prune {}", node.file("archive")).code());
        assertSays(node.asUser("doctor --keys"), "NOT protected", "policy upgrade");
        node.run("audit verify").succeeded();
    }

    @Test
    void a_dry_run_says_what_will_change_and_the_first_command_does_that() throws Exception {
        unpack(LAST);
        String[] report = {
            "closes the request", "these acts need 1 of officers too", "(\"initialise\")", "met among ann"
        };

        assertSays(node.run("store migrate --dry-run").succeeded(), report);
        assertEquals(1, number("PRAGMA user_version"));

        assertSays(node.run("token list").succeeded(), report);
        assertEquals(2, number("PRAGMA user_version"));
        assertTrue(isProtectedAgainstRollbacks());
        assertFalse(Files.exists(node.file("store.db.format-1")));
        assertFalse(node.run("token list").succeeded().text().contains("migrated"));
        assertEquals(0, node.run("approval list --json").succeeded().json().size());
        assertWholeAndTightened();
    }

    @Test
    void a_store_that_another_program_has_open_stays_as_it_is() throws Exception {
        unpack(LAST);
        node.run("store migrate --dry-run").succeeded();
        try (Connection older = database();
                Statement statement = older.createStatement()) {
            statement.execute("SELECT count(*) FROM token");

            Answer refused = node.run("token list");

            assertFalse(refused.done());
            assertSays(refused, "FerroHSM 1.x", "FerroHSM 2.x", "stop and upgrade");
        }
        assertEquals(1, number("PRAGMA user_version"));
        assertFalse(isProtectedAgainstRollbacks());
    }

    @Test
    void a_migration_that_ended_after_raising_the_number_is_finished() throws Exception {
        unpack(LAST);
        Stores.migrate(node.store(), List.of(), tx -> true);
        assertTrue(Files.exists(node.file("store.db.format-1")));
        assertFalse(isProtectedAgainstRollbacks());

        assertSays(node.run("store migrate").succeeded(), "closes the request", "has been migrated");

        assertTrue(isProtectedAgainstRollbacks());
        assertFalse(Files.exists(node.file("store.db.format-1")));
        assertWholeAndTightened();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM object WHERE position = (SELECT max(position) FROM object)",
                "DELETE FROM entry WHERE name = 'governance/book'",
                "DELETE FROM entry WHERE name LIKE 'governance/service/%'"
            })
    void a_token_that_was_tampered_with_is_not_vouched_for(String tampering) throws Exception {
        unpack(LAST);
        try (Connection database = database();
                Statement statement = database.createStatement()) {
            assertTrue(statement.executeUpdate(tampering) > 0);
        }

        assertSays(node.run("token list"), "cannot be migrated yet", "stays in " + node.file("store.db.format-1"));

        assertFalse(isProtectedAgainstRollbacks());
        Answer again = node.run("store migrate");
        assertFalse(again.done());
        assertSays(again, "the tokens in the slots [0] are not migrated");
        assertFalse(node.run("audit verify").done()
                && node.asUser("job start verify").done());
    }

    @ParameterizedTest
    @FieldSource("org.ferrohsm.interop.walk.ReleasedStoresTest#GOVERNED")
    void a_cluster_is_migrated_by_its_owner_and_its_first_node(String store) throws Exception {
        unpack(store);
        PostgresServer server = PostgresServer.shared();
        String url = server.newStore();
        node.run("store copy {}", url).succeeded();
        server.sql("UPDATE " + PostgresServer.schema(url) + ".state SET format = 1");
        node.useStore(url);

        assertSays(node.run("token list"), "has a store in format 1", "store migrate");
        assertSays(node.run("store migrate"), "closes the request", "met among ann", "needs a backup");
        Manifest backup = Manifest.read(STORES.resolve(store).resolve("store.backup"), (done, all) -> {});
        assertEquals(
                new StoreMaintenance.Formats(1, 2),
                new StoreMaintenance(HsmConfig.load(node.environment()), Clock.fixed(backup.madeAt(), ZoneOffset.UTC))
                        .migrate(new StoreMaintenance.Options(List.of(), Optional.of(backup), false, false)));

        assertSays(node.run("token list").succeeded(), "closes the request");
        assertWholeAndTightened();
    }

    @ParameterizedTest
    @FieldSource("org.ferrohsm.interop.walk.ReleasedStoresTest#GOVERNED")
    void a_restore_to_postgres_says_what_will_need_votes(String store) throws Exception {
        unpack(store);
        node.useStore(PostgresServer.shared().newStore());

        assertSays(
                node.run("backup restore {}", STORES.resolve(store).resolve("store.backup"))
                        .succeeded(),
                "these acts need 1 of officers too",
                "met among ann");

        assertWholeAndTightened();
    }

    @Test
    void a_salvage_says_what_will_need_votes_and_leaves_the_old_store_as_it_is() throws Exception {
        unpack(LAST);
        String salvaged = "sqlite:" + node.file("salvaged.db");

        assertSays(node.run("store salvage {}", salvaged).succeeded(), "these acts need 1 of officers too");

        assertEquals(1, number("PRAGMA user_version"));
        node.useStore(salvaged);
        assertWholeAndTightened();
    }

    @Test
    void the_doctor_names_a_token_that_is_not_migrated() throws Exception {
        unpack(LAST);
        try (Connection database = database();
                Statement statement = database.createStatement()) {
            statement.executeUpdate("DELETE FROM entry WHERE name LIKE 'governance/service/%'");
        }

        assertSays(node.run("doctor"), "the tokens in the slots [0] are not migrated");
    }

    @Test
    void the_tokens_in_a_folder_of_the_drop_in_keep_their_keys() throws Exception {
        unpack(LAST);
        try (ZipFile zip = new ZipFile(STORES.resolve("1.2.0/dropin.zip").toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(each -> !each.isDirectory()).toList()) {
                node.write(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        node.environment().put("DROP_IN_PIN", "1234");

        for (String token : List.of("one", "two")) {
            String where = " --token " + token + " --pin env:DROP_IN_PIN --store softhsm2:" + node.file("tokens");
            Path signature = node.file(token + ".sig");
            node.run("key sign key-" + token + " --in {} --out {}" + where, node.file("one.pem"), signature)
                    .succeeded();
            node.run("key export key-" + token + " --out {}" + where, node.file(token + ".now"))
                    .succeeded();
            assertEquals(Files.readString(node.file(token + ".pem")), Files.readString(node.file(token + ".now")));
        }
    }
}
