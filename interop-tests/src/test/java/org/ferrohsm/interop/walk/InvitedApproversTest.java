// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.governance.people.ApproverKey;
import org.ferrohsm.core.governance.people.SignInMessage;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.rest.boot.ServiceInThisJvm;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command invites people, who join and vote from a machine that has no store. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test begins with serve.
class InvitedApproversTest {
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 1}]}}
            """;

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Map<String, ApproverKey> opened = new HashMap<>();
    private Node laptop;

    @BeforeEach
    void unpackLaptop() {
        laptop = new Node(folder.resolve("laptop"), "sqlite:/nonexistent/store.db");
        laptop.environment().put("PASSPHRASE", PASSPHRASE);
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    private Node node(String name) {
        return new Node(folder.resolve(name), "sqlite:" + folder.resolve(name).resolve("store.db"));
    }

    /** The address by which the service names itself. */
    private String serve(Node node) throws IOException {
        running.push(node);
        node.start();
        ServiceInThisJvm service = new ServiceInThisJvm(node.environment(), Clock.systemUTC());
        running.push(service);
        return service.url().replace("127.0.0.1", "localhost");
    }

    private String serveNewToken(Node node) throws IOException {
        HsmConfig config = HsmConfig.load(node.environment());
        TestTokens.create(config, "acme", config.tokenProfile(), Node.SO_PIN, Node.PIN);
        return serve(node);
    }

    private static String link(Node node, String url, String options) {
        Answer waiting = node.asOfficer("approver invite " + options + " --url {} --json", url);
        assertEquals(17, waiting.code(), waiting.text());
        return waiting.json().required("link").asText();
    }

    private Answer withKey(String name, String line, Object... values) {
        return laptop.run(line + " --key " + laptop.file(name + ".key") + " --passphrase env:PASSPHRASE", values);
    }

    /** Returns the fingerprint. */
    private String join(String name, String link) {
        return withKey(name, "approver join {} --no-wait --json", link)
                .succeeded()
                .json()
                .required("fingerprint")
                .asText()
                .replace(" ", "");
    }

    private static String requestIn(Answer answer) {
        assertEquals(17, answer.code(), answer.text());
        return Pattern.compile("[0-9a-f-]{36}")
                .matcher(answer.text())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static void assertSays(int code, String words, Answer answer) {
        assertEquals(code, answer.code(), answer.text());
        assertTrue(answer.text().replaceAll("\\s+", " ").contains(words), answer.text());
    }

    private Web signIn(String name, String url) throws IOException {
        return new Web(
                url,
                answer(name, new Web(url, "").get("sign-in/challenge").json().get("challenge"), url)
                        .succeeded()
                        .json()
                        .get("secret")
                        .asText());
    }

    private Answer answer(String name, JsonNode challenge, String url) throws IOException {
        String file = Files.readString(laptop.file(name + ".key"));
        ApproverKey key =
                opened.computeIfAbsent(file, text -> ApproverKey.open(new Engines(), text, TestTokens.pin(PASSPHRASE)));
        return new Web(url, "")
                .send(
                        "POST",
                        "sign-in",
                        "{\"challenge\":\"%s\",\"publicKey\":\"%s\",\"signature\":\"%s\"}"
                                .formatted(
                                        challenge.asText(),
                                        Web.base64(key.publicKey()),
                                        Web.base64(key.sign(SignInMessage.of(url, Web.bytes(challenge))))),
                        "Content-Type",
                        "application/json",
                        "FerroHSM-Release",
                        "2");
    }

    @Test
    void an_administrator_joins_and_then_decides_enrolments_from_her_own_machine() throws IOException {
        Node hsm = node("hsm");
        String url = serveNewToken(hsm);
        assertSays(2, "--group or --allow", hsm.asOfficer("approver invite ann"));
        assertSays(2, "cannot be allowed \"sign\"", hsm.asOfficer("approver invite ann --allow sign"));
        String link = link(hsm, url, "ann --group admins");
        assertSays(
                2, "not a whole invitation", withKey("ann", "approver join {}", link.substring(0, link.length() - 1)));
        String ann = join("ann", link);
        assertSays(17, link, hsm.asOfficer("approver invite ann --group admins"));
        assertSays(8, "already taken a key file", withKey("thief", "approver join {}", link));
        assertFalse(Files.exists(laptop.file("thief.key")));
        assertSays(17, "not enrolled yet", withKey("ann", "approver join {} --wait=1s", link));
        assertSays(
                10,
                "somebody else has used the link",
                hsm.asOfficer("approver invite ann --group admins --fingerprint {}", "0".repeat(24)));
        assertSays(
                0,
                "ann is enrolled in admins",
                hsm.asOfficer("approver invite ann --group admins --fingerprint {}", ann));
        assertSays(0, "already enrolled", hsm.asOfficer("approver invite ann"));
        assertSays(0, "Your key is enrolled", withKey("ann", "approver join {}", link));

        Path policy = hsm.write("policy.json", POLICY.getBytes(UTF_8));
        String request = url + "/#/requests/" + requestIn(hsm.asOfficer("policy apply {}", policy));
        assertSays(2, "--key", laptop.run("approval show {}", request));
        assertSays(0, "admins", withKey("ann", "approval show {} --file {}", request, policy));
        assertSays(
                7,
                "another address than " + url,
                withKey("ann", "approval approve {}", request.replace("localhost", "127.0.0.1")));
        assertSays(0, "is approved", withKey("ann", "approval approve {}", request));
        hsm.asOfficer("policy apply {}", policy).succeeded();

        String ida = join("ida", link(hsm, url, "ida --allow audit"));
        request = url + "/#/requests/"
                + requestIn(hsm.asOfficer("approver invite ida --allow audit --fingerprint {}", ida));
        assertSays(7, "not been enrolled yet", withKey("ida", "approval approve {}", request));
        assertSays(0, "is denied", withKey("ann", "approval deny {}", request));
        String id = requestIn(hsm.asOfficer("approver invite ida --allow audit"));
        assertSays(0, "allowed audit", withKey("ann", "approval approve {}", url + "/#/requests/" + id));
        hsm.asOfficer("approver invite ida --allow audit").succeeded();
        hsm.run("approval show {}", id).succeeded();
        signIn("ida", url).get("audit/checkpoint").succeeded();
        hsm.run("audit verify").succeeded();
    }

    @Test
    void joining_succeeds_when_the_others_finish_the_first_change_before_the_vote() throws IOException {
        Node hsm = node("hsm");
        String url = serveNewToken(hsm);
        hsm.asOfficer(
                        "approver invite ann --group admins --fingerprint {}",
                        join("ann", link(hsm, url, "ann --group admins")))
                .succeeded();
        String link = link(hsm, url, "bob --group admins");
        String fingerprint = join("bob", link);
        try (Cryptoki daemon = hsm.connect()) {
            Session officer = daemon.open(0);
            officer.login(Cku.CKU_SO, TestTokens.pin(Node.SO_PIN));
            daemon.administration().people().confirm(officer.handle(), "bob", fingerprint);
        }
        hsm.write("policy.json", POLICY.getBytes(UTF_8));
        Path file = hsm.write("acme.json", """
                {"ferrohsm-apply": 1, "tokens": {"acme": {"policy": "policy.json",
                 "people": {"ann": {"groups": ["admins"]}, "bob": {"groups": ["admins"]}}}}}
                """.getBytes(UTF_8));
        String request = url + "/#/requests/" + requestIn(hsm.asOfficer("apply {}", file));

        laptop.duringNextQuestion(() -> {
            withKey("ann", "approval approve {}", request).succeeded();
            hsm.asOfficer("apply {}", file).succeeded();
        });

        assertSays(0, "without your vote", withKey("bob", "approver join {}", link));
        signIn("bob", url).get("requests").succeeded();
    }

    @Test
    void a_new_key_replaces_the_old_one_and_keeps_the_persons_groups_and_accounts() throws IOException {
        Node hsm = node("hsm");
        String url = serveNewToken(hsm);
        String old = join("old", link(hsm, url, "ann --group admins"));
        hsm.asOfficer("approver invite ann --group admins --account root --allow audit --fingerprint {}", old)
                .succeeded();
        JsonNode before = hsm.run("approver list --json").json().get(0);
        Web lost = signIn("old", url);

        assertSays(
                0,
                "replaces ann",
                hsm.asOfficer("approver invite ann --fingerprint {}", join("new", link(hsm, url, "ann --again"))));

        JsonNode after = hsm.run("approver list --json").json().get(0);
        assertNotEquals(before.get("key"), after.get("key"));
        assertEquals(
                "[\"admins\"][\"uid:0\"][\"audit\"]",
                "" + after.get("groups") + after.get("accounts") + after.get("allow"));
        assertEquals(401, lost.get("whoami").code());

        hsm.asOfficer("approver enroll ann-spare --person ann --group admins --public {}", laptop.file("old.key.pub"))
                .succeeded();
        assertSays(0, "can still vote and sign in with ann-spare", hsm.asOfficer("approver remove ann"));
        hsm.asOfficer("approver remove ann --person").succeeded();
        assertEquals(0, hsm.run("approver list --json").json().size());
    }

    @Test
    void two_nodes_share_invitations_challenges_and_sign_ins() throws IOException {
        Node first = new Node(folder.resolve("first"), PostgresServer.shared().newStore());
        String one = serveNewToken(first);
        Node second = new Node(folder.resolve("second"), first.store());
        second.write(".config/ferrohsm/seal.key", Files.readAllBytes(first.file(".config/ferrohsm/seal.key")));
        String two = serve(second);

        String fingerprint = join("ann", link(first, one, "ann --group admins").replace(one, two));
        first.asOfficer("approver invite ann --group admins --fingerprint {}", fingerprint)
                .succeeded();
        JsonNode challenge = new Web(one, "").get("sign-in/challenge").json().get("challenge");
        String secret =
                answer("ann", challenge, two).succeeded().json().get("secret").asText();
        assertSays(401, "used already", answer("ann", challenge, one));
        new Web(one, secret).get("requests").succeeded();
        new Web(two, secret).get("requests").succeeded();

        first.asOfficer("approver remove ann").succeeded();
        assertEquals(401, new Web(two, secret).get("requests").code());
    }

    @Test
    void a_restore_revives_no_sign_in_link_or_challenge_and_people_sign_in_again() throws IOException {
        Node hsm = node("hsm");
        String url = serveNewToken(hsm);
        hsm.asOfficer(
                        "approver invite ann --group admins --fingerprint {}",
                        join("ann", link(hsm, url, "ann --group admins")))
                .succeeded();
        String link = link(hsm, url, "bob --group admins");
        Web before = signIn("ann", url);
        JsonNode challenge = before.get("sign-in/challenge").json().get("challenge");
        hsm.run("backup create {}", hsm.file("backup")).succeeded();

        Node restored = node("restored");
        restored.write(".config/ferrohsm/seal.key", Files.readAllBytes(hsm.file(".config/ferrohsm/seal.key")));
        restored.run("backup restore {}", hsm.file("backup")).succeeded();
        String there = serve(restored);

        assertEquals(401, new Web(there, before.token()).get("requests").code());
        assertSays(401, "not from this store", answer("ann", challenge, there));
        assertSays(7, "restored from a backup", withKey("bob", "approver join {}", link.replace(url, there)));
        signIn("ann", there).get("requests").succeeded();
        join("bob", link(restored, there, "bob --group admins"));
        restored.run("audit verify").succeeded();
    }

    @Test
    void an_approver_of_the_release_b9c3ed2_votes_by_link_with_her_old_key_file() throws IOException {
        Path files = Path.of("src/test/resources/released/b9c3ed2/governed");
        Node hsm = node("hsm");
        hsm.write(".config/ferrohsm/seal.key", Files.readAllBytes(files.resolve("seal.key")));
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(files.resolve("store.db.gz")))) {
            hsm.write("store.db", packed.readAllBytes());
        }
        laptop.write("ann.key", Files.readAllBytes(files.resolve("ann.key")));
        String url = serve(hsm);

        String id = requestIn(hsm.asUser("key recall ledger@1"));
        withKey("ann", "approval approve {}", url + "/#/requests/" + id).succeeded();
        hsm.asUser("key recall ledger@1").succeeded();
    }
}
