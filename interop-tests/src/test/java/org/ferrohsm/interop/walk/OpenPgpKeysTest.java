// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.SignedFilesFixture.read;
import static org.ferrohsm.interop.walk.SignedFilesFixture.refused;
import static org.ferrohsm.interop.walk.SignedFilesFixture.requestOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.client.Cryptoki;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenPGP keys that come from gpg and Sequoia, and change over the years. gpgv and sqv judge. */
@Tag("slow")
@Tag("one-jdk")
class OpenPgpKeysTest {
    private static final Path SEEDS =
            Path.of("../admin-cli/src/test/fuzz/openpgp-key").toAbsolutePath();
    private static final String POLICY = """
            {"ferrohsm-policy": 2, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 1}]},
             "rules": [{"name": "release", "keys": {"labels": ["release*"]}, "operations": ["sign"],
                        "approvals": [{"group": "signers", "count": 1}]}]}
            """;

    @TempDir
    Path home;

    private Node node;
    private int files;

    /** The token's. The seeds were made on 2020-01-01. */
    private volatile Instant now = Instant.parse("2020-02-01T00:00:00Z");

    private final List<Path> releases = new ArrayList<>();

    @BeforeEach
    void start() {
        node = new Node(home, "memory:");
        node.start(
                new Clock() {
                    @Override
                    public Instant instant() {
                        return now;
                    }

                    @Override
                    public ZoneId getZone() {
                        return ZoneOffset.UTC;
                    }

                    @Override
                    public Clock withZone(ZoneId zone) {
                        return this;
                    }
                },
                store -> store);
        node.asOfficer("token init --label acme --pin env:PIN").succeeded();
        node.environment().put("PHRASE", "p\u00e4ssword");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void each_kind_of_secret_key_signs_under_its_own_fingerprint() throws Exception {
        for (String seed : List.of(
                "gpg-nistp256",
                "gpg-nistp384",
                "gpg-nistp521",
                "gpg-with-passphrase",
                "gpg-dsa-with-rsa-subkey",
                "sequoia")) {
            node.asUser("key import {} --label {} --passphrase env:PHRASE", SEEDS.resolve(seed + ".seed"), seed)
                    .succeeded();
            releases.clear();
            release(seed);
            assertTrue(verifies("gpgv", certificate(seed)), seed);
        }
        refused(
                node.asUser("key import {} --passphrase env:PIN", SEEDS.resolve("gpg-with-passphrase.seed")),
                "wrong passphrase");
        refused(node.asUser("key import {}", certificate("sequoia")), "no OpenPGP secret key");
        refused(node.asUser("cert import {}", SEEDS.resolve("sequoia.seed")), "key import");
        refused(node.asUser("import pem {}", SEEDS.resolve("sequoia.seed")), "key import");
    }

    @Test
    void every_release_verifies_after_each_change_to_the_certificate() throws Exception {
        says(
                node.asUser("key import {} --label sub --primary main", SEEDS.resolve("gpg-expired-with-subkeys.seed")),
                "is not for signing");
        Path first = certificate("sub");
        release("sub");
        refused(sign("main"), "does not let");
        now = Instant.parse("2022-01-01T00:00:00Z");
        refused(sign("sub"), "openpgp renew");
        assertTrue(node.run("doctor").text().contains("expired at 2020-12-31"));
        assertTrue(statusPage().contains("an OpenPGP key has expired"));

        node.asUser("key generate --type ec:P-384 --label next").succeeded();
        for (String change : List.of(
                "renew sub --expires 2y",
                "add-user-id sub --user-id New",
                "revoke-user-id main --user-id {}",
                "add-subkey sub --subkey next",
                "renew next --expires never")) {
            node.asUser("openpgp " + change, "Ed <ed@example.org>").succeeded();
            release(change.contains("next") ? "next" : "sub");
            assertTrue(verifies("gpgv", certificate("sub")) && verifies("sqv", certificate("main")), change);
        }
        assertFalse(node.run("doctor").text().contains("OpenPGP"));
        byte[] grown = Files.readAllBytes(certificate("main"));
        node.asUser("cert import {}", first).succeeded();
        for (String verb : List.of("suspend", "trash", "restore", "resume")) {
            node.asUser("key {} next", verb).succeeded();
        }
        assertArrayEquals(grown, Files.readAllBytes(certificate("next")));

        String subkey = read(first).signingKeys().get(0).fingerprint();
        node.asUser("openpgp revoke-subkey main --subkey {} --reason superseded --yes", subkey)
                .succeeded();
        refused(sign("sub"), "is revoked");
        assertTrue(verifies("sqv", certificate("main")));
        node.asUser("key compromise main --yes").succeeded();
        refused(node.asUser("openpgp add-user-id main --user-id Late"), "compromised");
        node.asUser("openpgp revoke main --reason compromised --yes").succeeded();
        refused(sign("next"), "is revoked");
        refused(node.asUser("openpgp renew main --expires 1y"), "is revoked");
        assertFalse(verifies("sqv", certificate("main")));
    }

    @Test
    void renewing_makes_sequoia_accept_even_the_releases_from_the_time_of_sha1() throws Exception {
        says(node.asUser("key import {} --label sub --primary main", SEEDS.resolve("gpg-sha1.seed")), "SHA-1");
        release("sub");
        release("main");
        now = Instant.parse("2024-01-01T00:00:00Z");

        node.asUser("openpgp renew sub").succeeded();

        assertFalse(read(certificate("sub")).isWeak());
        assertTrue(verifies("sqv", certificate("sub")) && verifies("gpgv", certificate("sub")));
        says(node.asUser("openpgp renew sub"), "nothing to change");
    }

    @Test
    void a_certificate_from_an_offline_primary_key_is_merged() throws Exception {
        Path secret = SEEDS.resolve("gpg-expired-with-subkeys.seed");
        node.asUser("key import {} --label sub --primary main", secret).succeeded();
        now = Instant.parse("2022-01-01T00:00:00Z");
        Path renewed = node.file("renewed.asc");
        node.asUser("openpgp renew main --expires 10d --out {}", renewed).succeeded();
        stop();
        home = Files.createDirectory(home.resolve("other"));
        start();

        says(node.asUser("key import {} --label sub", SEEDS.resolve("gpg-offline-primary.seed")), "is offline");
        refused(node.asUser("openpgp renew sub --expires 1y"), "cert import");
        node.asUser("cert import {}", renewed).succeeded();

        release("sub");
        assertTrue(verifies("gpgv", certificate("sub")));
        assertTrue(node.run("doctor").text().contains("expires at"));
        node.asUser("key retire sub --yes").succeeded();
        assertFalse(node.run("doctor").text().contains("OpenPGP"));
    }

    @Test
    void the_administrators_decide_on_the_certificate_of_a_protected_subkey_and_approve_exactly_what_they_read()
            throws Exception {
        now = Instant.now();
        node.environment().put("PHRASE", "six words make a long passphrase");
        for (String group : List.of("admins", "signers")) {
            node.run("approver keygen {} --passphrase env:PHRASE", node.file(group))
                    .succeeded();
            node.asOfficer("approver enroll {} --group {} --public {}", group, group, node.file(group + ".pub"))
                    .succeeded();
        }
        Path policy = node.write("policy.json", POLICY.getBytes(UTF_8));
        vote(requestOf(node.asOfficer("policy apply {}", policy)), "admins");
        node.asOfficer("policy apply {}", policy).succeeded();
        Answer answer = importRelease();
        for (int round = 0; !answer.done() && round < 3; round++) {
            String request = requestOf(answer);
            vote(request, node.run("approval show {}", request).text().contains("signers") ? "signers" : "admins");
            answer = importRelease();
        }
        answer.succeeded();
        refused(sign("main"), "Sign with the subkey");
        refused(node.asUser("key sign main --in {}", policy), "only OpenPGP signatures");

        String renew = "openpgp renew release --expires ";
        String request = requestOf(node.asUser(renew + "2090-01-01"));
        says(node.run("approval show {}", request), "valid until 2090-01-01");
        vote(request, "admins");
        // The subkey replaces its own signature with SHA-1, so its rule counts too.
        assertEquals(request, requestOf(node.asUser(renew + "2090-01-01")));
        vote(request, "signers");
        assertNotEquals(request, requestOf(node.asUser(renew + "2091-01-01")));
        node.asUser(renew + "2090-01-01").succeeded();

        node.asUser("key generate --type ed25519 --label own").succeeded();
        request = requestOf(node.asUser("openpgp add-subkey main --subkey own"));
        says(node.run("approval show {}", request), "WITHOUT VOTES");

        node.asUser("key export own --format openpgp --user-id Next --out {}", node.file("next.asc"))
                .succeeded();
        String certify = "openpgp certify release --successor " + node.file("next.asc");
        vote(requestOf(node.asUser(certify)), "admins");
        node.asUser(certify).succeeded();
        assertEquals(1, read(certificate("own")).certifications());
        node.run("audit verify").succeeded();
    }

    private String statusPage() {
        node.asOfficer("client add watch --owner ops --allow monitor").succeeded();
        String token = node.asOfficer("client token watch").succeeded().result().strip();
        try (Cryptoki daemon = node.connect()) {
            return daemon.administration().overview().system(token).findings().toString();
        }
    }

    private Answer importRelease() {
        return node.asUser("key import {} --label release --primary main", SEEDS.resolve("gpg-sha1.seed"));
    }

    private void vote(String request, String group) {
        node.run("approval approve {} --key {} --passphrase env:PHRASE --yes", request, node.file(group))
                .succeeded();
    }

    private static void says(Answer answer, String words) {
        assertTrue(answer.succeeded().text().replaceAll("\\s+", " ").contains(words), answer::toString);
    }

    private Answer sign(String label) {
        return node.asUser(
                "key sign {} --format openpgp --files {}", label, node.write("file" + ++files, new byte[files]));
    }

    /** A week passes before and after it. */
    private void release(String label) {
        now = now.plus(Duration.ofDays(7));
        sign(label).succeeded();
        releases.add(node.file("file" + files));
        now = now.plus(Duration.ofDays(7));
    }

    private Path certificate(String label) {
        Path file = node.file("certificate" + ++files);
        node.asUser("key export {} --format openpgp --out {}", label, file).succeeded();
        return file;
    }

    /** Whether a program accepts all releases so far. */
    private boolean verifies(String program, Path certificate) throws Exception {
        Path ring = node.write("ring.gpg", read(certificate).encoded());
        for (Path release : releases) {
            ProcessBuilder command = new ProcessBuilder(
                            program, "--keyring", ring.toString(), release + ".asc", release.toString())
                    .redirectErrorStream(true);
            command.environment().put("GNUPGHOME", home.toString());
            Process process = command.start();
            String said = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.waitFor() != 0 || said.contains("expired")) {
                return false;
            }
        }
        return true;
    }
}
