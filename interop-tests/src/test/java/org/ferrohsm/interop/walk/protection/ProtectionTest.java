// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.protection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.SO;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipFile;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.protection.Condition;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict on the tutorial's key: on a good server, on one that breaks a condition, and after the remedy. */
@Tag("slow")
@Tag("one-jdk")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtectionTest {
    private static final int PROBLEMS = ExitCode.PROBLEMS.code();
    private static final String PASSKEYS = "\"passkeys\"";
    private static final String ADMINISTRATION = "\"administration\": {";
    private static final String RULES = "\"rules\": [";
    private static final String TWO = "{\"group\": \"release\", \"count\": 2}";

    private ReleaseServer good;
    private ReleaseServer server;
    private Path folder;

    /** What breaks one condition, a part of what is then said, and the remedy. */
    private record Case(Executable spoil, String words, Executable mend) {}

    @BeforeAll
    void setUp(@TempDir Path shared) throws IOException {
        try (ReleaseServer made = ReleaseServer.unapplied(shared, "default")) {
            made.apply();
            made.run("audit anchor");
            good = made;
        }
    }

    @BeforeEach
    void copy(@TempDir Path own) throws IOException {
        folder = own;
        server = good.copyTo(own.resolve("copy"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The compiler refuses a condition without a case. */
    private Case caseOf(Condition condition) {
        return switch (condition) {
            case RUNNING -> new Case(this::hidePolicy, "the token has stopped", this::putStoreBack);
            case DAEMON_ACCOUNT ->
                new Case(
                        () -> server.restart("4243, 4244", "root", "= 4244", "= 4242"),
                        "the store belongs to the account that calls it",
                        server::restart);
            case SERVICE_ACCOUNT -> new Case(this::connectAsService, "the HTTP service runs as", server::restart);
            case PRIVATE_FILES -> new Case(() -> sealMode("rw-r-----"), "chmod", () -> sealMode("rw-------"));
            case ANCHOR ->
                new Case(() -> server.restart("server:log", "../server.git"), "audit.anchors", server::restart);
            case ANCHOR_COMPARED ->
                new Case(this::useAbsentAnchor, "ferrohsm audit anchor", () -> {
                    server.git("init", "-q", "--bare", "second.git");
                    server.run("audit anchor");
                });
            case VERIFICATION_KEY ->
                new Case(
                        () -> Files.createFile(server.verificationKey()),
                        "to the auditor",
                        () -> Files.delete(server.verificationKey()));
            case FIRST_POLICY ->
                new Case(() -> server.restart("= false", "= true"), "first-policy = false", server::restart);
            case PROFILE -> new Case(() -> underVersion1("compat", () -> {}), "the profile compat", this::startAgain);
            case VERSION ->
                new Case(() -> underVersion1("default", () -> {}), "policy upgrade", () -> server.upgrade());
            case ADMINISTRATION -> excepting("rotate");
            case CERTIFICATE -> excepting("certificate");
            case OWNER_PINS ->
                new Case(
                        () -> {
                            underVersion1("default", () -> server.run("user add dev --new-pin env:PIN" + SO));
                            server.upgrade();
                        },
                        "ferrohsm user request dev",
                        () -> enrol("dev", "", " --replace"));
            case CREDENTIALS ->
                new Case(this::makeCredentialWithoutVotes, "ferrohsm client revoke db1", () -> {
                    String id = server.run("client list --credentials --json")
                            .json()
                            .findValue("id")
                            .asText();
                    server.run("client revoke db1 " + id + SO);
                });
            case QUORUM ->
                amending(
                        TWO, "{\"group\": \"release\", \"count\": 1}", "one person is enough for the rule \"release\"");
            case SPARE_APPROVER ->
                amending(TWO, "{\"group\": \"release\", \"count\": 3}", "nobody in the group \"release\" is spare");
            case SHARED_PIN ->
                amending(
                        ReleaseServer.ACCOUNTS + PASSKEYS,
                        "\"run-starter\": \"deny\", " + PASSKEYS,
                        "(ann, bob, eve) could ask");
            case EACH_USE ->
                amending(PASSKEYS, "\"activation\": {\"uses\": 5}, " + PASSKEYS, "remove its \"activation\"");
            case OPERATIONS ->
                new Case(
                        () -> {
                            server.amend("\"export\", \"decrypt\",", "\"export\",");
                            server.approved(
                                    "key generate --type rsa:2048 --label both --usage sign,decrypt --tags release"
                                            + USER);
                        },
                        "\"decrypt\" can happen without approval",
                        () -> server.amend("\"export\",", "\"export\", \"decrypt\","));
            case SELECTION ->
                new Case(
                        () -> {
                            server.amend(RULES, RULES + rule("other", "labels", "\"sign\", \"destroy\""));
                            server.approved("key generate --type ed25519 --label other" + USER);
                        },
                        "does not select by a tag",
                        () -> server.amend(RULES, RULES + """
                    {"name": "stays", "keys": {"labels": ["other"]}, "effect": "deny",
                     "operations": ["export", "derive", "unwrap", "decapsulate"]},"""));
            case FORMAT ->
                new Case(
                        () -> {
                            server.amend(
                                    RULES,
                                    RULES
                                            + rule("two", "tags", "\"sign\", \"destroy\"")
                                                    .replace(
                                                            "\"accounts",
                                                            "\"formats\": [\"bare\", \"openpgp\"], \"accounts"));
                            server.approved("key generate --type ed25519 --label two --tags two" + USER);
                        },
                        "it makes bare signatures and OpenPGP signatures",
                        () -> server.amend("\"bare\", \"openpgp\"", "\"bare\""));
            case ORIGIN ->
                new Case(
                        this::importKey,
                        "it was not generated in this token",
                        () -> server.approved("key rotate old --yes" + USER));
            case CLEAN ->
                new Case(
                        () -> underVersion1("default", () -> {
                            server.run("key generate --type ec:P-256 --label release --tags release" + USER);
                            plant("release@7");
                        }),
                        "it is not clean",
                        () -> {
                            server.approved("key destroy release@7 --yes" + USER);
                            server.upgrade();
                        });
            case CHECKED -> new Case(() -> {}, "doctor --keys", () -> {});
        };
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CHECKED")
    void each_condition_has_a_bad_store_and_a_remedy_that_works(Condition condition) throws Throwable {
        Case tried = caseOf(condition);
        tried.spoil.execute();

        Answer bad = server.node.run("doctor --json" + USER);
        List<String> gaps = bad.json().findValuesAsText("condition");
        boolean isVersion1 = gaps.contains("version");
        assertTrue(
                isVersion1
                        ? gaps.contains(condition.toString())
                        : Set.copyOf(gaps).equals(Set.of(condition.toString())),
                bad.text());
        assertEquals(isVersion1 ? 0 : PROBLEMS, bad.code(), bad.text());
        String said = bad.json().findValuesAsText("detail") + " " + bad.json().findValuesAsText("advice");
        assertTrue(said.contains(": NOT protected") && said.contains(tried.words), said);

        tried.mend.execute();
        assertProtected(server.run("doctor" + USER));
    }

    private static void assertProtected(Answer answer) {
        assertTrue(answer.result().matches("(?s).*release[^\n]*: protected\n.*"), answer.text());
        assertFalse(answer.result().contains("NOT protected"), answer.text());
    }

    private Case amending(String before, String after, String words) {
        return new Case(() -> server.amend(before, after), words, () -> server.amend(after, before));
    }

    private Case excepting(String act) {
        return amending(ADMINISTRATION, ADMINISTRATION + "\"except\": [\"" + act + "\"], ", "remove \"" + act + "\"");
    }

    private static String rule(String name, String by, String operations) {
        return "{\"name\": \"%s\", \"keys\": {\"%s\": [\"%1$s\"]}, \"operations\": [%s], %s\"approvals\": [%s]},"
                .formatted(name, by, operations, ReleaseServer.ACCOUNTS, TWO);
    }

    private void underVersion1(String profile, Executable beforePolicy) throws Throwable {
        server.close();
        server = ReleaseServer.unapplied(folder.resolve("old"), profile);
        server.useVersion1();
        beforePolicy.execute();
        server.apply();
    }

    private void startAgain() throws IOException {
        server.close();
        server = good.copyTo(folder.resolve("again"));
    }

    private void hidePolicy() throws Exception {
        server.close();
        Files.copy(server.node.file("store/hsm.db"), folder.resolve("intact.db"), StandardCopyOption.COPY_ATTRIBUTES);
        try (Connection database = DriverManager.getConnection("jdbc:" + server.node.store());
                Statement update = database.createStatement()) {
            assertEquals(1, update.executeUpdate("DELETE FROM entry WHERE name = 'governance/policy'"));
        }
        server.restart();
    }

    private void putStoreBack() throws Exception {
        server.close();
        try (Connection database = DriverManager.getConnection("jdbc:" + server.node.store());
                Statement update = database.createStatement()) {
            update.execute("ATTACH '" + folder.resolve("intact.db") + "' AS intact");
            update.executeUpdate("INSERT INTO entry SELECT * FROM intact.entry WHERE name = 'governance/policy'");
        }
        server.restart();
    }

    /** The connection ends with the daemon. */
    private void connectAsService() {
        if (!Accounts.isRoot()) {
            server.node.pretendAccount(Accounts.current());
        }
        new DaemonCryptoki(List.of(server.node.socket()), "serve", "")
                .administration()
                .service()
                .checkReady();
    }

    private void sealMode(String mode) throws IOException {
        Files.setPosixFilePermissions(
                server.node.file(".config/ferrohsm/seal.key"), PosixFilePermissions.fromString(mode));
    }

    private void useAbsentAnchor() throws IOException {
        server.git("init", "-q", "second");
        server.git("-C", "second", "config", "url.../second.git.insteadOf", "server:log");
        server.restart("/anchor\n", "/second\n");
    }

    private void enrol(String name, String role, String options) {
        Path request = folder.resolve(name);
        server.run("user request " + name + role + " --out " + request);
        server.approved("user add " + name + role + options + " --request " + request + SO);
    }

    private void makeCredentialWithoutVotes() throws Throwable {
        underVersion1("default", () -> {
            server.run("client add db1 --owner dba --allow kmip,fetch --keys db1/*" + SO);
            server.run("client token db1" + SO);
        });
        server.upgrade();
    }

    private void importKey() throws Exception {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String pem = "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                + "\n-----END PRIVATE KEY-----\n";
        server.approved("key import " + server.node.write("old.pem", pem.getBytes(UTF_8)) + " --tags release" + USER);
    }

    private void plant(String label) {
        store(Template.builder().put(Cka.CKA_LABEL, label), 1);
    }

    private void store(Template.Builder key, int count) {
        try (Cryptoki daemon = server.node.connect()) {
            Session session = daemon.open(0);
            session.login(TestTokens.pin(Node.PIN));
            key.put(Cka.CKA_TOKEN, true).put(Cka.CKA_VALUE_LEN, 32L).put(Cka.CKA_SENSITIVE, true);
            for (int i = 0; i < count; i++) {
                session.generate(MechanismCall.of(Ckm.CKM_AES_KEY_GEN), key.build());
            }
        }
    }

    @Test
    void a_key_that_was_not_read_is_not_reported_as_protected() throws IOException {
        String blind = server.run("doctor").result();
        assertTrue(
                blind.contains("keys with the tag or label release: not checked") && blind.contains("doctor --keys"),
                blind);
        assertFalse(blind.contains(": protected"), blind);

        server.run("doctor" + USER);
        assertProtected(server.run("doctor"));

        server.run("key generate --type aes:256 --label later" + USER);
        assertFalse(server.run("doctor").result().contains(": protected"));
    }

    @Test
    void apply_ends_with_the_verdict_and_with_0() throws IOException {
        server.run("audit anchor");
        assertProtected(server.apply());
        server.restart("server:log", "../server.git");

        Answer answer = server.apply();

        assertTrue(
                answer.result()
                        .matches(
                                "(?s).*\nrelease: NOT protected\n  - the log has no anchor[^\n]*\nFerroHSM cannot check [^\n]*\n"),
                answer.text());
    }

    @Test
    void a_store_without_the_daemon_is_an_error_unless_it_is_a_rehearsal() {
        server.close();
        server.node.environment().put("FERROHSM_MODE", "embedded");
        Node.unchecked(() -> Files.writeString(server.node.file("ferrohsm.conf"), "store = " + server.node.store()));
        Answer configured = server.node.run("doctor" + USER);
        assertEquals(PROBLEMS, configured.code(), configured.text());

        server.node.environment().put("FERROHSM_STORE", server.node.store());
        String scratch = server.run("doctor" + USER).result();
        assertTrue(scratch.contains("release: NOT protected") && scratch.contains("This is a rehearsal"), scratch);
    }

    @Test
    void a_seals_credential_may_be_read_by_its_group_but_not_by_all() throws IOException {
        Path secret = server.node.write("credentials/ferrohsm.seal", new byte[32]);
        server.restart("daemon.allow", "seal.credentials.folder = " + secret.getParent() + "\ndaemon.allow");
        server.approved("seal add unit --type credential");

        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r-----"));
        assertProtected(server.run("doctor" + USER));
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r--r--"));
        assertTrue(server.node.run("doctor").result().contains("other accounts may have access to " + secret));
    }

    @Test
    void a_listed_account_may_be_an_approvers_under_the_shared_pin() throws IOException {
        server.amend("\"client:ci\"", "\"client:ci\", \"uid:4243\"");

        String said = server.node.run("doctor" + USER).result();

        assertTrue(said.contains("could ask under the shared user PIN"), said);
    }

    @Test
    void a_daemon_that_runs_as_root_protects_no_key() {
        server.node.pretendAccount("uid:0");
        assertTrue(server.node.run("doctor").result().contains("the daemon runs as root"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'operations': ['export']}|\"export\" can happen",
                "'operations': ['sign'], 'approvals': [TWO], 'break-glass': {'approvals': [{'group': 'admins', 'count': 1}], 'after': 'PT1H'}}|in an emergency, one person",
                "'operations': ['sign'], 'approvals': [TWO]}|\"destroy\" can happen"
            })
    void policy_check_names_what_the_text_alone_shows(String rule) throws IOException {
        String[] parts = rule.replace('\'', '"').replace("TWO", TWO).split("\\|", -1);
        server.edit("policy.json", RULES, RULES + "{\"name\": \"x\", \"keys\": {\"tags\": [\"x\"]}, " + parts[0] + ",");
        if (!parts[0].contains("approvals")) {
            server.edit(
                    "policy.json",
                    RULES,
                    RULES + rule("y", "tags", "\"sign\", \"destroy\"").replace("[\"y\"]", "[\"x\"]"));
        }
        server.edit("policy.json", "{\"labels\": [\"release\"]}", "{\"tags\": [\"release\"]}");

        String said = server.run("policy check " + server.file("policy.json")).text();

        assertTrue(said.contains(parts[1]), said);
    }

    @Test
    void a_key_whose_use_is_free_is_only_kept() throws IOException {
        server.amend(RULES, RULES + rule("ca", "tags", "\"destroy\""));
        server.approved("key generate --type ed25519 --label root --tags ca" + USER);

        String said = server.run("doctor" + USER).result();

        assertTrue(said.contains("root: only kept") && said.contains("release: protected"), said);
    }

    @Test
    void many_keys_get_one_line_and_only_the_doctor_reads_them_all() {
        server.run("audit anchor");
        store(Template.builder().put(PolicyTags.ATTRIBUTE, "release").put(Cka.CKA_EXTRACTABLE, false), 120);

        String routine = server.apply().result();
        assertTrue(
                routine.contains("and 98 more: protected")
                        && routine.contains("other keys with the tag or label release: not checked"),
                routine);

        String all = server.run("doctor" + USER).result();
        assertTrue(all.contains("and 118 more: protected") && !all.contains("release: not checked"), all);
    }

    @Test
    void a_monitor_learns_the_conditions_but_no_name_and_no_path() throws IOException {
        server.run("audit anchor");
        server.approved("client add watch --owner ann --allow monitor" + SO);
        String secret = server.approved("client token watch --json" + SO)
                .json()
                .path("secret")
                .asText();
        sealMode("rw-r-----");

        try (Cryptoki daemon = server.node.connect()) {
            Report report = daemon.administration().protection().monitor(secret);

            assertEquals("1 key: NOT protected", report.verdicts().get(0).headline());
            assertEquals("private-files", report.verdicts().get(0).gaps().get(0).condition());
            assertFalse(report.toString().contains("seal.key"));
        }
    }

    @Test
    void the_evidence_is_met_for_a_protected_key_and_not_seen_without_its_pin() {
        assertEquals("not seen", evidence("first.zip", ""));
        assertEquals("met", evidence("second.zip", USER));
    }

    private String evidence(String name, String options) {
        server.run("compliance collect --out " + folder.resolve(name) + options);
        return Node.unchecked(() -> {
            try (ZipFile zip = new ZipFile(folder.resolve(name).toFile())) {
                String row = new String(
                                zip.getInputStream(zip.getEntry("controls.csv")).readAllBytes(), UTF_8)
                        .replace("\"", "")
                        .lines()
                        .filter(line -> line.contains(",quorum-holds,"))
                        .findFirst()
                        .orElseThrow();
                return row.replaceFirst(".*?,(met|not met|not seen),.*", "$1");
            }
        });
    }

    @Test
    void the_first_change_shows_the_profile_to_its_approvers() throws IOException {
        try (ReleaseServer fresh = ReleaseServer.unapplied(folder.resolve("fresh"), "compat")) {
            fresh.useVersion1();
            String id = fresh.node
                    .run("apply " + fresh.file("ferrohsm.json") + " --json" + SO)
                    .json()
                    .findValue("request")
                    .asText();

            String shown = fresh.run("approval show " + id).result().replaceAll("\\s+", " ");

            assertTrue(shown.contains("the token has the profile compat"), shown);
        }
    }
}
