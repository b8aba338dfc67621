// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.protection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.SO;
import static org.ferrohsm.interop.walk.protection.ReleaseServer.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.protection.Condition;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdict on the tutorial's key: on a server that breaks a condition, and after the remedy. */
@Tag("slow")
class ProtectionTest extends ReleaseServerFixture {
    private static final String PASSKEYS = "\"passkeys\"";
    private static final String ADMINISTRATION = "\"administration\": {";

    /** What breaks one condition, a part of what is then said, and the remedy. */
    private record Case(Executable spoil, String words, Executable mend) {}

    /** The compiler refuses a condition without a case. */
    private Case caseOf(Condition condition) {
        return switch (condition) {
            case RUNNING -> new Case(this::hidePolicy, "the token has stopped", this::putStoreBack);
            case DAEMON_ACCOUNT ->
                new Case(
                        () -> server.restart("4243, 4244", "root", "= 4244", "= 4242"),
                        "programs run under the account that owns the store",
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
                amending(TWO, "{\"group\": \"release\", \"count\": 3}", "the group \"release\" has no spare approver");
            case SHARED_PIN ->
                amending(
                        ReleaseServer.ACCOUNTS + PASSKEYS,
                        "\"run-starter\": \"deny\", " + PASSKEYS,
                        "(ann, bob, eve) could open a request");
            case EACH_USE ->
                amending(ReleaseServer.SAME_SIGNATURE, "\"activation\": {\"uses\": 5}", "remove its \"activation\"");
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
        assertEquals(PROBLEMS, bad.code(), bad.text());
        String said = bad.json().findValuesAsText("detail") + " " + bad.json().findValuesAsText("advice");
        assertTrue(said.contains(": NOT protected") && said.contains(tried.words), said);

        tried.mend.execute();
        assertProtected(server.run("doctor" + USER));
    }

    private Case amending(String before, String after, String words) {
        return new Case(() -> server.amend(before, after), words, () -> server.amend(after, before));
    }

    private Case excepting(String act) {
        return amending(ADMINISTRATION, ADMINISTRATION + "\"except\": [\"" + act + "\"], ", "remove \"" + act + "\"");
    }

    private void underVersion1(String profile, Executable beforePolicy) throws Throwable {
        server.close();
        server = ReleaseServer.unapplied(folder.resolve("old"), profile);
        beforePolicy.execute();
        server.applyAsMigrated();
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
}
