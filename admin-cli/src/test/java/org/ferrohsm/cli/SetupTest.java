// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupTest extends CliTest {
    private static final String USUAL = "--name acme --url https://hsm.example.org:8443 --approvers ann,bob,eve";

    private Operator.Outcome setup(String options) {
        return operator.runs(("setup --out " + file("") + " " + options).split(" ", 0));
    }

    private Path file(String name) {
        return folder.resolve("out").resolve(name);
    }

    private JsonNode token() throws IOException {
        return new ObjectMapper().readTree(file("ferrohsm.json").toFile()).at("/tokens/acme");
    }

    private List<Path> written() throws IOException {
        try (Stream<Path> files = Files.list(file(""))) {
            return files.toList();
        }
    }

    private void assertApplyAccepts() {
        operator.succeeds("apply", file("ferrohsm.json").toString(), "--dry-run");
        assertEquals(
                "",
                operator.succeeds("policy", "check", file("policy.json").toString())
                        .err());
    }

    @Test
    void on_a_server_only_the_job_and_the_approvers_may_ask_for_a_signature() throws IOException {
        Files.createFile(operator.configuration().resolveSibling("server-init.state"));
        assertEquals(0, setup(USUAL + " --ci token --ci-owner dev").code());
        JsonNode rules =
                new ObjectMapper().readTree(file("policy.json").toFile()).get("rules");
        for (int rule = 0; rule < 2; rule++) {
            assertEquals(
                    "[\"client:*\",\"group:release\"]",
                    rules.get(rule).get("accounts").toString());
        }
        assertApplyAccepts();
    }

    @Test
    void a_tool_that_is_run_again_gets_its_signatures_again() throws IOException {
        assertEquals(0, setup(USUAL).code());
        JsonNode policy = new ObjectMapper().readTree(file("policy.json").toFile());
        assertEquals(List.of("again", "again"), policy.findValuesAsText("same-signature"));
        assertApplyAccepts();
    }

    @Test
    void on_a_server_it_asks_three_questions_and_proposes_the_holders_of_the_shares() throws IOException {
        Files.writeString(
                operator.configuration().resolveSibling("server-init.state"), "holders=Ann Smith, Bob, Eve\n");
        Files.writeString(operator.configuration(), "serve.url = https://hsm.example.org\n", StandardOpenOption.APPEND);
        assertTrue(setup("--name acme").err().contains("--approvers is missing"));

        operator.types("", "token", "dev");
        Operator.Outcome outcome = setup("");
        assertEquals(0, outcome.code(), outcome.err());
        assertTrue(outcome.out().contains("The token is named hsm.example.org"), outcome.out());
        assertTrue(outcome.out().contains("A change needs 2 of ann.smith, bob, eve."), outcome.out());
        assertApplyAccepts();
    }

    @Test
    void it_asks_again_after_each_answer_that_will_not_do() throws IOException {
        operator.types("http://hsm.example.org", "HSM.example.org", "", "acme")
                .types("ann", "Ann, Bob", "ann smith, bob, eve", "ann, bob, eve")
                .types("acme/app", "github:acme/app", "dev")
                .types("hooks.example/T1", "https://hooks.example/T1", "");
        Operator.Outcome outcome = setup("--chat Slack");
        assertEquals(0, outcome.code(), outcome.err());
        assertEquals(7, outcome.err().lines().count(), outcome.err());
        assertEquals(
                "[\"admins\",\"release\"]", token().at("/people/bob/groups").toString());
        assertEquals(
                "[\"monitor\",\"suspend\",\"audit\"]",
                token().at("/people/bob/allow").toString());
        assertEquals(
                "https://hsm.example.org",
                token().at("/clients/ci/jwt/audience").asText());
        assertTrue(Files.readString(file("ci-step.yml")).contains("public-key: release.pem"));
        assertTrue(outcome.out().contains("chat.url out of version control"), outcome.out());
        assertFalse((token() + outcome.out()).contains("hooks.example"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file("chat.url"))));
        assertTrue(outcome.out().contains("Forward https://hsm.example.org to that port"), outcome.out());
        HsmConfig config = HsmConfig.load(operator.environment());
        assertEquals("https://hsm.example.org", config.value(ConfigKey.SERVE_URL));
        assertEquals("https://0.0.0.0:8443", config.value(ConfigKey.SERVE_LISTEN));
        assertFalse(Files.exists(operator.database()));
        assertApplyAccepts();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--quorum 2|rsa:3072|rsa:3072",
                "--signs files|ec:P-256|rsa:3072",
                "--signs files,apt,git,pacman|ec:P-256|ed25519",
                "--signs files,windows,apt|rsa:3072|ed25519",
                "--signs apt,rpm|rsa:3072|rsa:3072",
                "--signs git,maven|rsa:3072|rsa:3072",
                "--signs git,terraform|rsa:3072|rsa:3072",
                "--signs files,apt,anything|rsa:3072|rsa:3072"
            })
    void each_key_has_a_type_that_all_its_verifiers_take(String options, String bare, String openPgp)
            throws IOException {
        assertEquals(0, setup(USUAL + " " + options).code());
        assertEquals(bare, token().at("/keys/release/type").asText());
        assertEquals(openPgp, token().at("/keys/release-openpgp/type").asText());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--ci token --ci-owner ann --auditors ida --admins bob,cy,di",
                "--ci gitlab:acme/tools/app --ci-owner dev --ci-issuer https://git.example --ca-key --issuer-for shop",
                "--chat teams --chat-url env:HOOK --quorum 3"
            })
    void without_a_terminal_it_writes_what_apply_accepts_and_leaves_the_configuration(String options)
            throws IOException {
        String before = Files.readString(operator.configuration());
        operator.environment().put("HOOK", "https://hooks.example/T1");
        Operator.Outcome outcome = setup(USUAL + " " + options);
        assertEquals(0, outcome.code(), outcome.err());
        assertEquals(before, Files.readString(operator.configuration()));
        assertApplyAccepts();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--name acme --url https://h.example|--approvers is missing",
                USUAL + " --quorum 1|a single person could use the key",
                USUAL + " --quorum 4|at least 4 people",
                USUAL + " --admins ann|--admins: a quorum of 2",
                USUAL + " --admins ann,ann|ann is named twice",
                USUAL + " --admins ann,ci|the job's client",
                USUAL + " --quorum 3 --ci token --ci-owner eve|eve could not approve",
                USUAL + " --ci github:acme/app|--ci-owner is missing",
                USUAL + " --ci token --ci-owner dev --ci-subject job|need --ci with github",
                USUAL + " --ci github:acme@123/app --ci-owner dev|with both ids",
                USUAL + " --ci gitlab:app --ci-owner dev|like gitlab:acme/app",
                USUAL + " --ci github:acme/app --ci-owner dev --ci-claim ref|NAME=PATTERN",
                USUAL + " --ci github:acme/app --ci-owner dev --ci-claim repository=*|already set by --ci",
                USUAL + " --ci github:acme/app --ci-owner dev --ci-claim ref=v*|refs/",
                USUAL + " --chat slack --chat-url https://hooks.example|is a secret",
                USUAL + " --public-keys /|has no NAME.key.pub",
                "--name acme --approvers ann,bob --url https://h.example/hsm|no path"
            })
    void a_mistake_is_named_and_nothing_is_written(String options, String cause) throws IOException {
        Operator.Outcome outcome = setup(options);
        assertEquals(2, outcome.code());
        assertTrue(outcome.err().contains(cause), outcome.err());
        assertEquals(List.of(), written());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "github:acme/app|'subject':'repo:acme*/app*:environment:release','claims':{'repository':'acme/app'}",
                "github:acme@1/app@2|'subject':'repo:acme*/app*:environment:release',"
                        + "'claims':{'repository_owner_id':'1','repository_id':'2'}",
                "github:acme/app --ci-subject repo:acme/app:ref:refs/heads/main|'subject':'repo:acme/app:ref:refs/heads/main'",
                "github:acme/app --ci-subject repo:*:ref:* --ci-claim ref=refs/tags/v* --ci-claim ref=refs/heads/main"
                        + "|'subject':'repo:*:ref:*','claims':{'repository':'acme/app','ref':['refs/tags/v*','refs/heads/main']}",
                "gitlab:acme/app|'claims':{'sub':['project_path:acme/app:ref_type:tag:ref:v*',"
                        + "'project_path:acme/app:ref_type:branch:ref:main']}",
                "gitlab:acme/app --ci-subject *:ref_type:tag:ref:*|'subject':'*:ref_type:tag:ref:*','claims':{'project_path':'acme/app'}"
            })
    void the_identity_of_the_job_is_pinned_to_its_repository(String job, String conditions) throws IOException {
        Operator.Outcome outcome = setup(USUAL + " --ci-owner dev --ci " + job);
        assertEquals(0, outcome.code(), outcome.err());
        ObjectNode jwt = (ObjectNode) token().at("/clients/ci/jwt");
        assertEquals(
                "{" + conditions.replace('\'', '"') + "}",
                jwt.remove(List.of("issuer", "audience")).toString());
        assertApplyAccepts();
    }

    @Test
    void the_files_name_those_beside_them_by_relative_paths() throws IOException {
        Path keys = Files.createDirectory(folder.resolve("keys"));
        String key = Base64.getMimeEncoder()
                .encodeToString(HexFormat.of()
                        .parseHex("302a300506032b6570032100"
                                + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"));
        Files.writeString(
                keys.resolve("ann.key.pub"), "-----BEGIN PUBLIC KEY-----\n" + key + "\n-----END PUBLIC KEY-----\n");
        Operator.Outcome outcome =
                setup(USUAL + " --public-keys " + keys + " --chat slack --chat-url file:" + file("hook.url"));
        assertEquals(0, outcome.code(), outcome.err());
        assertEquals("../keys/ann.key.pub", token().at("/people/ann/keys/ann").asText());
        assertEquals("file:hook.url", token().at("/webhooks/team/url").asText());
        Files.writeString(file("hook.url"), "https://hooks.example/T1");
        assertApplyAccepts();
    }

    @Test
    void it_warns_if_nobody_is_spare() {
        String warnings =
                setup(USUAL + " --admins ann,bob --ci token --ci-owner eve").err();
        assertTrue(
                warnings.contains("No approver is spare") && warnings.contains("No administrator is spare"), warnings);
    }

    @Test
    void it_replaces_neither_a_file_nor_a_setting() throws IOException {
        Files.writeString(operator.configuration(), "serve.url = https://old.example\n");
        assertTrue(setup(USUAL + " --configure").err().contains("already has another serve.url"));
        Files.writeString(file("ci-step.sh"), "mine");
        assertTrue(setup(USUAL + " --ci token --ci-owner dev").err().contains("ci-step.sh already exists"));
        assertEquals(List.of(file("ci-step.sh")), written());
    }
}
