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
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.bouncycastle.bcpg.ContainedPacket;
import org.bouncycastle.bcpg.SecretKeyPacket;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Packets;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenPGP keys that come from gpg and Sequoia, and change over the years. gpgv and sqv judge. */
@Tag("slow")
class OpenPgpKeysTest {
    private static final Path SEEDS =
            Path.of("../admin-cli/src/test/fuzz/openpgp-key").toAbsolutePath();
    private static final Path WITH_PHOTO = SEEDS.resolve("gpg-photo-and-two-subkeys.seed");
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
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
        startNode();
        node.asOfficer("token init --label acme --pin env:PIN").succeeded();
        node.environment().put("PHRASE", "p\u00e4ssword");
    }

    private void startNode() {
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
        assertTrue(statusPage().contains("an OpenPGP key expired at 2020-12-31"));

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
        applyPolicy();
        Answer answer = importRelease();
        for (int round = 0; !answer.done() && round < 3; round++) {
            String request = requestOf(answer);
            vote(request, node.run("approval show {}", request).text().contains("signers") ? "signers" : "admins");
            answer = importRelease();
        }
        answer.succeeded();
        refused(sign("main"), "Sign with the subkey");
        refused(node.asUser("key sign main --in {}", node.file("policy.json")), "only OpenPGP signatures");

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

    @Test
    void a_renewal_reaches_a_user_who_has_the_key_with_its_photo() throws Exception {
        node.asUser("key import {} --label sub --primary main", WITH_PHOTO).succeeded();
        now = Instant.parse("2022-01-01T00:00:00Z");
        node.asUser("openpgp renew sub --expires never").succeeded();
        release("sub");

        Path merged = node.file("merged.gpg");
        String gpg = "gpg --batch --no-autostart ";
        assertTrue(runs(gpg + "--import", Path.of("../hsm-core/src/test/fuzz/openpgp/with-photo"), certificate("sub")));
        assertTrue(runs(gpg + "--export --output", merged));
        assertTrue(runs("gpgv --keyring", merged, Path.of(releases.get(0) + ".asc"), releases.get(0)));
        assertTrue(verifies("sqv", certificate("sub")));
    }

    @Test
    void a_pin_holder_gets_no_old_subkey_renewed_and_no_use_of_a_primary_key_whose_subkey_is_gone() throws Exception {
        node.asUser("key import {} --label release --primary main", WITH_PHOTO).succeeded();
        String old = read(certificate("release")).subkeys().get(0).fingerprint();
        node.asUser("openpgp renew main --expires never").succeeded();
        applyPolicy();

        requestOf(node.asUser("key import {} --label mine --entry {}", WITH_PHOTO, old));
        Answer shown = node.run("approval show {}", requestOf(node.asUser("openpgp renew main --expires 1y")));
        says(shown, "\"release\"");
        assertFalse(shown.text().contains(old), shown::toString);

        node.asUser("key destroy release --yes").succeeded();
        refused(sign("main"), "Sign with the subkey");
        node.asUser("key generate --type ed25519 --label own").succeeded();
        requestOf(node.asUser("openpgp add-subkey main --subkey own"));
    }

    @Test
    void a_pin_holder_cannot_destroy_a_primary_key_that_no_rule_names() throws Exception {
        node.asUser("key import {} --label release --primary main", WITH_PHOTO).succeeded();
        node.asUser("key generate --type ed25519 --label own").succeeded();
        applyPolicy();

        says(node.run("approval show {}", requestOf(node.asUser("key destroy main --yes"))), "\"main\"");
        says(node.asUser("policy explain destroy --label main"), "own quorum");
        node.asUser("key destroy own --yes").succeeded();
    }

    @Test
    void an_entry_is_imported_or_refused_and_never_replaced_by_another_key() throws Exception {
        Path secret = SEEDS.resolve("gpg-sha1.seed");
        String primary = primaryOf(secret);
        says(node.asUser("key import {} --label main --entry {}", secret, primary), "the primary key " + primary);
        Answer both = node.asUser("key import {} --label sub --primary main --entry {}", secret, primary);
        says(both, "Imported the subkey");

        Path offline = SEEDS.resolve("gpg-offline-primary.seed");
        refused(node.asUser("key import {} --label other --entry {}", offline, primaryOf(offline)), "is offline");
        says(node.asUser("key import {} --label other --passphrase env:PHRASE", offline), "--passphrase was not used");
    }

    private static String primaryOf(Path secret) throws Exception {
        SecretKeyPacket first = (SecretKeyPacket)
                Packets.parse(Files.readAllBytes(secret), "PRIVATE KEY", "seed").get(0);
        return new OpenPgpKey(first.getPublicKeyPacket()).fingerprint();
    }

    @Test
    void each_step_that_ends_a_key_names_its_fingerprint_and_the_consequence() throws Exception {
        node.asUser("key import {} --label sub --primary main", WITH_PHOTO).succeeded();
        String name = "the OpenPGP key " + primaryOf(WITH_PHOTO);

        Answer rotation = node.asUser("key rotate sub");
        says(rotation, "Warning: this key belongs to " + name);
        says(rotation, name + " then never signs again");
        says(rotation, "the new version has no OpenPGP certificate");
        says(node.asUser("key compromise sub@1 --yes"), name + " until you revoke it with `ferrohsm openpgp revoke-");
        says(node.asUser("key retire main --yes"), name + " then never signs files");
        says(node.asUser("key archive main"), "cannot renew or revoke " + name);
        node.asUser("key recall main").succeeded();
        says(node.asUser("key compromise main --yes"), "users still trust " + name);
        says(node.asUser("key destroy main --yes"), "never renew or revoke " + name);

        node.asUser("key import {} --label copy", SEEDS.resolve("gpg-nistp256.seed"))
                .succeeded();
        node.asUser("key import {} --label original", SEEDS.resolve("gpg-nistp256.seed"))
                .succeeded();
        assertFalse(node.asUser("key destroy copy --yes").succeeded().text().contains("OpenPGP"));
        node.asUser("openpgp revoke original --reason compromised --yes").succeeded();
        assertFalse(node.asUser("key destroy original --yes").succeeded().text().contains("OpenPGP"));
    }

    @Test
    void a_job_skips_a_published_key_and_goes_on_with_the_others() throws Exception {
        now = Instant.now();
        node.asUser("key generate --type ed25519 --label plain").succeeded();
        node.asUser("key generate --type ed25519 --label main").succeeded();
        node.asUser("key export main --format openpgp --user-id Acme --out {}", node.file("main.asc"))
                .succeeded();
        String fingerprint = read(certificate("main")).key().fingerprint();
        now = now.plus(Duration.ofDays(2));

        refused(node.asUser("job start rotate --older-than 1d"), fingerprint);
        sign("main").succeeded();
        says(node.asUser("key show plain@1"), "retired");

        node.asUser("key retire main --yes").succeeded();
        now = now.plus(Duration.ofDays(2));
        refused(node.asUser("job start archive --older-than 1d"), fingerprint);
        says(node.asUser("key list --state archived"), "plain@1");
        says(node.asUser("key show main"), "retired");
    }

    @Test
    void approvers_read_what_a_rotation_or_a_programs_destruction_ends() throws Exception {
        node.asUser("key import {} --label release --primary main", WITH_PHOTO).succeeded();
        String name = "the OpenPGP key " + primaryOf(WITH_PHOTO);
        applyPolicy();

        says(node.run("approval show {}", requestOf(node.asUser("key rotate release"))), name + " then never signs");
        try (Cryptoki daemon = node.connect()) {
            Session session = daemon.open(0);
            session.login(Cku.CKU_USER, SecretBytes.adopt(Node.PIN.getBytes(UTF_8)));
            long key = session.search(Template.builder()
                    .put(Cka.CKA_LABEL, "main")
                    .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                    .build())[0];
            HsmException waits = assertThrows(HsmException.class, () -> session.destroy(key));
            says(
                    node.run("approval show {}", Objects.requireNonNull(waits.request())),
                    "never renew or revoke " + name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SIGNATURE", "PUBLIC KEY BLOCK", "binary", "with its key"})
    void a_revocation_certificate_revokes_the_stored_one_in_each_form(String form) throws Exception {
        Path secret = SEEDS.resolve("gpg-nistp256.seed");
        node.asUser("key import {} --label main", secret).succeeded();
        node.asUser("openpgp revoke main --reason compromised --yes").succeeded();
        List<ContainedPacket> packets = Packets.parse(Files.readAllBytes(certificate("main")), "PUBLIC KEY", "");
        ByteArrayOutputStream bare = new ByteArrayOutputStream();
        for (ContainedPacket packet : packets.subList(form.equals("with its key") ? 0 : 1, 2)) {
            bare.writeBytes(packet.getEncoded());
        }
        String armored = Packets.armored(bare.toByteArray()).replace("SIGNATURE", form);
        stop();
        home = Files.createDirectory(home.resolve("other"));
        start();
        Path file = node.write("key.rev", form.equals("binary") ? bare.toByteArray() : armored.getBytes(UTF_8));

        node.asUser("key import {} --label sub", WITH_PHOTO).succeeded();
        refused(node.asUser("cert import {}", file), "revokes an OpenPGP key, but no key");
        node.asUser("key import {} --label main", secret).succeeded();
        release("main");
        refused(node.asUser("cert import {}", releases.get(0) + ".asc"), "is only a signature");
        String guarded = "Text\n:" + Packets.armored(bare.toByteArray()).replace("SIGNATURE", "PUBLIC KEY BLOCK");
        refused(node.asUser("cert import {}", node.write("gpg.rev", guarded.getBytes(UTF_8))), "remove the colon");
        byte[] forged = bare.toByteArray();
        forged[forged.length - 1] ^= 1;
        refused(node.asUser("cert import {}", node.write("forged.rev", forged)), "does not verify");

        says(node.asUser("cert import {}", file), "The key is revoked");
        refused(sign("main"), "is revoked");
        assertFalse(verifies("sqv", certificate("main")));
    }

    @Test
    void a_recovered_subkey_has_its_certificate_unless_the_store_has_one_without_it() throws Exception {
        stop();
        node = new Node(home.resolve("site"), "sqlite:" + home.resolve("site/first.db"));
        startNode();
        node.asOfficer("token init --label acme --pin env:PIN").succeeded();
        node.asUser("key generate --type ed25519 --label main").succeeded();
        node.asUser("key export main --format openpgp --user-id Acme --out {}", node.file("first.asc"))
                .succeeded();
        node.run("backup create {}", node.file("early.backup")).succeeded();
        node.asUser("key import {} --label sub", SEEDS.resolve("gpg-offline-primary.seed"))
                .succeeded();
        node.asUser("key generate --type ed25519 --label next").succeeded();
        node.asUser("openpgp add-subkey main --subkey next").succeeded();
        Path published = certificate("next");
        byte[] imported = Files.readAllBytes(certificate("sub"));
        node.run("backup create {}", node.file("late.backup")).succeeded();
        node.stop();
        node.useStore("sqlite:" + node.file("restored.db"));
        node.run("backup restore {}", node.file("early.backup")).succeeded();
        startNode();

        node.asUser("key recover --all --from {}", node.file("late.backup")).succeeded();

        assertArrayEquals(imported, Files.readAllBytes(certificate("sub")));
        refused(sign("next"), "cert import");
        node.asUser("cert import {}", published).succeeded();
        sign("next").succeeded();
    }

    @Test
    void a_certificate_of_release_1_0_0_grows_and_its_releases_stay_valid() throws Exception {
        Path old = Path.of("src/test/resources/released/1.0.0/openpgp");
        now = read(old.resolve("certificate.asc")).key().created().plus(Duration.ofHours(1));
        stop();
        node = new Node(home.resolve("old"), "sqlite:" + home.resolve("old/store.db"));
        node.write(".config/ferrohsm/seal.key", Files.readAllBytes(old.resolve("seal.key")));
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(old.resolve("store.db.gz")))) {
            node.write("store.db", packed.readAllBytes());
        }
        startNode();
        releases.add(old.resolve("release"));
        assertEquals(-1, Files.mismatch(old.resolve("certificate.asc"), certificate("main")));

        node.asUser("key generate --type ed25519 --label next").succeeded();
        node.asUser("openpgp add-subkey main --subkey next").succeeded();
        node.asUser("key export main --format openpgp --user-id New --replace --out {}", node.file("new.asc"))
                .succeeded();

        sign("next").succeeded();
        assertEquals(List.of("New"), read(certificate("next")).userIds());
        assertTrue(verifies("gpgv", certificate("next")) && verifies("sqv", certificate("next")));
    }

    private void applyPolicy() {
        now = Instant.now();
        node.environment().put("PHRASE", "six words make a long passphrase");
        for (String group : List.of("admins", "signers")) {
            ApproverFiles.write(node.file(group), node.environment().get("PHRASE"));
            node.asOfficer("approver enroll {} --group {} --public {}", group, group, node.file(group + ".pub"))
                    .succeeded();
        }
        Path policy = node.write("policy.json", POLICY.getBytes(UTF_8));
        vote(requestOf(node.asOfficer("policy apply {}", policy)), "admins");
        node.asOfficer("policy apply {}", policy).succeeded();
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
            if (!runs(program + " --keyring", ring, Path.of(release + ".asc"), release)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a command succeeds, and finds nothing expired. */
    private boolean runs(String words, Path... paths) throws Exception {
        List<String> line = new ArrayList<>(List.of(words.split(" ", -1)));
        Stream.of(paths).forEach(path -> line.add(path.toString()));
        ProcessBuilder command = new ProcessBuilder(line).redirectErrorStream(true);
        command.environment().put("GNUPGHOME", home.toString());
        Process process = command.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0 && !said.contains("expired");
    }
}
