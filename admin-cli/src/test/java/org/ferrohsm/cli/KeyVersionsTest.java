// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key verbs on a key that has several versions, copies or a clash. */
@Tag("slow")
class KeyVersionsTest extends LineTest {
    @BeforeEach
    void writeData() throws IOException {
        Files.writeString(folder.resolve("data"), "an order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "hmac:256", "ec:secp256k1", "ml-dsa:65"})
    void verify_names_the_older_version_that_fits_and_refuses_what_none_signed(String type) throws IOException {
        operator.makesKey(type, "app");
        user("key sign app --in %data --out %old.sig");
        user("key rotate app");
        user("key rotate app");
        String pin = type.startsWith("hmac") ? " --pin env:PIN" : "";

        JsonNode answer = run(ExitCode.OK, "key verify app --in %data --signature %old.sig --json" + pin)
                .json();
        assertEquals(
                "app@1 retired",
                answer.get("label").asText() + " " + answer.get("state").asText());
        run(ExitCode.INVALID, "key verify app@2 --in %data --signature %old.sig" + pin);
        Files.writeString(folder.resolve("data"), "another order");
        assertContains(
                run(ExitCode.INVALID, "key verify app --in %data --signature %old.sig" + pin)
                        .err(),
                "No other version");
    }

    @ParameterizedTest
    @CsvSource({
        "secp256k1, ec, ec:secp256k1, sign",
        "ML-DSA-44, CKK_ML_DSA, ml-dsa:44, sign",
        "ml-kem:1024, CKK_ML_KEM, ml-kem:1024, decapsulate",
        "X25519, CKK_EC_MONTGOMERY, x25519, derive"
    })
    void a_rotated_key_keeps_its_variant_and_its_use(String typed, String type, String variant, String use) {
        assertContains(user("key generate --label app --type " + typed).out(), variant);
        assertContains(
                user("key rotate app --yes").out(),
                "Done: rotate the key \"app\": add version 2; retire version 1 and keep it as \"app@1\".");
        for (String verb : List.of("key list", "key show app")) {
            String shown = user(verb).out();
            assertTrue(shown.contains("  " + variant) && !shown.matches("(?s).*(CKK_|VARIANT).*"), shown);
        }

        JsonNode key = user("key list --json").json().findParents("variant").stream()
                .filter(each -> each.get("class").asText().equals("private")
                        && each.get("label").asText().equals("app"))
                .findAny()
                .orElseThrow();
        assertEquals(
                List.of(type, variant, "[\"" + use + "\"]"),
                List.of(
                        key.get("type").asText(),
                        key.get("variant").asText(),
                        key.get("usage").toString()));
    }

    @Test
    void data_from_a_pipe_is_tried_with_older_versions_unless_it_is_too_long_to_keep() throws IOException {
        operator.makesKey("ec:P-256", "app");
        user("key sign app --in %data --out %old.sig");
        user("key rotate app");
        InputStream standard = System.in;
        try {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(folder.resolve("data"))));
            assertContains(
                    run(ExitCode.OK, "key verify app --signature %old.sig").out(), "app@1");
            System.setIn(new ByteArrayInputStream(new byte[17 << 20]));
            assertContains(
                    run(ExitCode.INVALID, "key verify app --signature %old.sig").err(), "use --in FILE");
        } finally {
            System.setIn(standard);
        }
    }

    @Test
    void a_compromised_version_verifies_nothing_and_the_error_names_it() {
        operator.makesKey("ec:P-256", "app");
        user("key sign app --in %data --out %old.sig");
        user("key rotate app");
        user("key compromise app@1 --yes");
        assertContains(
                run(ExitCode.INVALID, "key verify app --in %data --signature %old.sig")
                        .err(),
                "\"app@1\" (compromised)");
    }

    @Test
    void a_file_opens_by_its_key_s_name_after_the_label_went_to_a_key_of_another_type() throws IOException {
        operator.makesKey("aes:256", "orders");
        user("key encrypt orders --in %data --out %old.enc");
        assertContains(user("key generate --type ed25519 --label orders").err(), "ferrohsm key rotate");

        assertContains(user("key decrypt orders --in %old.enc --out %back").err(), "older version \"orders@1\"");
        assertEquals("an order", Files.readString(folder.resolve("back")));
    }

    @Test
    void a_file_in_format_2_names_its_version_and_needs_its_associated_data() throws IOException {
        operator.makesKey("aes:256", "aes");
        operator.makesKey("rsa:2048", "rsa", "--usage", "decrypt");
        for (String key : new String[] {"aes", "rsa"}) {
            user("key rotate " + key);
            user("key encrypt KEY --in %data --out %KEY.enc --associated-data row-7".replace("KEY", key));
            user("key rotate " + key);
            // A public key is used without a login, and does not tell its version.
            String rest = key.equals("aes") ? "aes-gcm 2\n" : "rsa-oaep-sha256 0\n";
            assertEquals("ferrohsm-file 2 " + rest, firstLine(key + ".enc"));

            String decrypt = "key decrypt KEY --in %KEY.enc --out %KEY.txt".replace("KEY", key);
            user(ExitCode.INVALID, decrypt);
            user(ExitCode.INVALID, decrypt + " --associated-data row-8");
            user(decrypt + " --associated-data row-7");
            assertEquals("an order", Files.readString(folder.resolve(key + ".txt")));
        }
    }

    @Test
    void only_format_2_is_written() throws IOException {
        operator.makesKey("aes:256", "orders");
        user("key encrypt orders --in %data --out %usual.enc");
        user("key encrypt orders --in %data --out %second.enc --format 2");
        assertEquals("ferrohsm-file 2 aes-gcm 1\n", firstLine("usual.enc"));
        assertEquals("ferrohsm-file 2 aes-gcm 1\n", firstLine("second.enc"));
        user(ExitCode.USAGE, "key encrypt orders --in %data --out %no.enc --format 1");
    }

    private String firstLine(String file) throws IOException {
        String text = Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
        return text.substring(0, text.indexOf('\n') + 1);
    }

    @Test
    void an_archived_version_is_named_when_nothing_else_opens_a_file() {
        operator.makesKey("aes:256", "orders");
        user("key encrypt orders --in %data --out %old.enc");
        user("key rotate orders");
        user("key archive orders@1");
        assertContains(
                user(ExitCode.INVALID, "key decrypt orders --in %old.enc --out %back")
                        .err(),
                "\"orders@1\" (archived)");
        assertFalse(Files.exists(folder.resolve("back")));
    }

    @Test
    void at_a_terminal_a_label_in_use_is_taken_only_after_a_yes() {
        operator.makesKey("aes:128", "orders");
        operator.types("no", "yes");
        user(ExitCode.CANCELLED, "key generate --type aes:128 --label orders");
        assertEquals(List.of("secret orders active"), keys(""));
        user("key generate --type aes:128 --label orders");
        assertEquals(List.of("secret orders active", "secret orders@1 active"), keys(""));
    }

    @Test
    void in_a_shell_a_label_in_use_gets_a_warning_so_that_no_question_takes_the_next_line() {
        String line = "key generate --type aes:128 --label orders --pin env:PIN";
        operator.types(line, line, "exit");
        assertContains(run(ExitCode.OK, "shell").err(), "was in use");
        assertEquals(List.of("secret orders active", "secret orders@1 active"), keys(""));
    }

    @Test
    void the_successor_of_a_certified_key_comes_with_the_advice_to_retire_the_old_one_last() {
        operator.makesKey("ec:P-256", "api");
        user("cert self-sign api --subject CN=localhost");
        String warning = user("key generate --type ec:P-256 --label api").err();
        assertContains(warning, "stays active as \"api@1\": retire it with `ferrohsm key retire`");
        assertFalse(warning.contains("key rotate"), warning);
    }

    @Test
    void a_name_suspends_and_resumes_every_active_version_and_a_number_only_one() {
        operator.makesKey("hmac:256", "mac");
        operator.makesKey("hmac:256", "mac");
        assertEquals(2, user("key suspend mac --json").json().get("effects").size());
        assertEquals(List.of("secret mac suspended", "secret mac@1 suspended"), keys(""));
        user("key resume mac");
        user("key suspend mac@1");
        assertEquals(List.of("secret mac active", "secret mac@1 suspended"), keys(""));
    }

    @Test
    void the_name_and_an_id_still_choose_a_key_whose_label_went_to_the_next() {
        String first = operator.makesKey("ed25519", "web").get("id").asText();
        operator.makesKey("ed25519", "web");
        user("key destroy web --yes --id " + first);
        assertEquals(List.of("private web active", "public web active"), keys(""));
    }

    @Test
    void a_private_key_outlives_its_public_key_and_still_verifies() {
        operator.makesKey("ec:P-256", "web");
        user("key sign web --in %data --out %sig");
        user("key destroy --yes --unique-id " + publicKeyId("web"));
        assertEquals(List.of("private web active"), keys(""));
        user("key verify web --in %data --signature %sig");
        user("key rotate web");
        assertContains(user("key verify web --in %data --signature %sig").out(), "web@1");
    }

    @Test
    void no_verb_falls_back_to_an_older_version_once_the_newest_is_gone() {
        operator.makesKey("hmac:256", "mac");
        operator.makesKey("hmac:256", "mac");
        user("key destroy mac --yes");
        assertContains(
                user(ExitCode.NOT_FOUND, "key sign mac --in %data --out %sig").err(), "no current version");
        user(ExitCode.NOT_FOUND, "key destroy mac --yes");
        operator.makesKey("hmac:256", "mac");
        assertEquals(3, user("key show mac --json").json().get("version").asInt());
    }

    @Test
    void the_question_the_request_the_answer_and_the_record_name_the_same_effects() throws IOException {
        operator.makesKey("ec:P-256", "orders");
        user("key rotate orders");
        user("cert self-sign orders --subject CN=orders");
        user("key rotate orders");
        enact("""
                "rules": [{"name": "kept", "keys": {"labels": ["orders"]}, "operations": ["destroy"],
                           "approvals": [{"group": "board", "count": 1}]}]""");

        String question = user(ExitCode.CANCELLED, "key destroy orders@2").err();
        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, "key destroy orders@2 --yes");
        String request = run(ExitCode.OK, "approval list --json")
                .json()
                .findValue("what")
                .asText();
        approve(waiting);
        JsonNode answer = user("key destroy orders@2 --yes --json").json();

        String effects = answer.get("change").asText();
        assertContains(effects, "destroy version 2 of 3 of");
        assertContains(effects, "with its public key and certificate");
        assertContains(question, effects);
        assertContains(request, effects);
        assertTrue(operator.records("--operation", "OBJECT_DESTROY")
                .findValuesAsText("change")
                .contains(effects));
        assertEquals(List.of("private", "public"), answer.get("destroyed").findValuesAsText("class"));
        assertEquals(List.of(), certificates());
    }

    @Test
    void a_pair_goes_to_the_trash_and_comes_back_with_its_certificate() throws IOException {
        operator.makesKey("ed25519", "web", "--tags", "kept");
        enact("\"lifecycle\": [{\"tags\": [\"kept\"], \"trash\": \"P30D\"}]");
        user("cert self-sign web --subject CN=web");

        assertEquals(
                2, user("key destroy web --yes --json").json().get("trashed").size());
        assertEquals(List.of(), certificates());
        approve(user(ExitCode.APPROVAL_NEEDED, "key restore web"));
        user("key restore web");
        assertEquals(2, keys("").size());
        assertEquals(List.of("web"), certificates());
    }

    @Test
    void a_rotation_lists_the_copy_that_it_retires_and_destroying_that_spares_the_original() {
        String id = operator.makesKey("ed25519", "web").get("id").asText();
        user("cert self-sign web --subject CN=web");
        copy("web", "spare");

        assertEquals(
                "spare",
                user("key rotate web --json").json().at("/copies/0/label").asText());
        assertEquals(
                1,
                user("key destroy spare --id " + id + " --yes --json")
                        .json()
                        .get("destroyed")
                        .size());
        assertEquals(List.of("private web@1 retired", "public web@1 retired"), keys(" --id " + id));
        assertEquals(List.of("web@1"), certificates());
    }

    @Test
    void a_mistyped_tag_is_refused_for_an_existing_key_too() throws IOException {
        operator.makesKey("aes:128", "orders");
        enact("\"lifecycle\": [{\"tags\": [\"evidence\"], \"hold\": \"ask the legal department\"}]");
        Outcome refused = operator.runs("key", "tag", "orders", "--tags", "evidense", "--pin", "env:PIN");
        assertNotEquals(ExitCode.OK.code(), refused.code());
        assertContains(refused.err(), "evidence");
    }

    @Test
    void the_doctor_warns_of_a_quorum_that_one_client_could_rotate_away() throws IOException {
        enact("\"rotate\", \"attributes\"", """
                "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                           "approvals": [{"group": "board", "count": 1}]}]""");
        String findings = run(ExitCode.PROBLEMS, "doctor").out();
        assertContains(findings, "ERROR slot:0 protection");
        assertContains(findings, "remove \"rotate\"");
        assertContains(findings, "remove \"attributes\"");
    }

    @Test
    void the_doctor_names_the_repair_of_a_clash_and_both_keys_data_opens_before_and_after() {
        operator.makesKey("aes:128", "orders");
        operator.makesKey("aes:128", "other");
        user("key encrypt orders --in %data --out %first.enc");
        user("key encrypt other --in %data --out %second.enc");
        relabel("other", "orders");

        user(ExitCode.AMBIGUOUS, "key encrypt orders --in %data --out %third.enc");
        user(ExitCode.AMBIGUOUS, "key destroy orders --yes");
        assertContains(user("doctor --keys").out(), "ferrohsm key repair orders");
        user("key decrypt orders --in %first.enc --out %a");
        user("key decrypt orders --in %second.enc --out %b");

        user("key repair orders --dry-run");
        assertEquals(List.of("secret orders active", "secret orders active"), keys(""));
        assertContains(user("key repair orders").out(), "`ferrohsm key rotate` adds one");
        assertEquals(2, Set.copyOf(keys("")).size());
        assertContains(user("doctor --keys").out(), "each name means one key");
        user("key rotate orders");
        user("key encrypt orders --in %data --out %third.enc");
        user("key decrypt orders --in %first.enc --out %c");
        user("key decrypt orders --in %second.enc --out %d");
        user(ExitCode.NOT_FOUND, "key repair nothing");
    }
}
