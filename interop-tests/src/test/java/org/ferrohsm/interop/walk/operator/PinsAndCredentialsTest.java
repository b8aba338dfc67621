// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.operator;

import static org.ferrohsm.interop.walk.operator.Site.ADMINISTRATION;
import static org.ferrohsm.interop.walk.operator.Site.HOLDER;
import static org.ferrohsm.interop.walk.operator.Site.SO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.ferrohsm.core.admin.ClientOperations.Identity;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.CredentialOperations.FileForm;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database "db1" belongs to dba, and the client "lab" to olga. The SO has chosen both PINs, before the policy. */
class PinsAndCredentialsTest {
    private static final String DBA = "dba:chosen-by-so";
    private static final String OLGA = "olga:11223344";
    private static final String CERTIFICATE = "a".repeat(64);
    private static final String OTHER = "b".repeat(64);
    private static final String KNOWN = "the SO may know the PIN of dba";

    @TempDir
    Path folder;

    private Site site;
    private int files;

    @BeforeEach
    void start() {
        site = new Site(folder);
        site.addUser("dba", "chosen-by-so").succeeded();
        site.addUser("olga", "11223344").succeeded();
        site.putClient("db1", List.of("dba"), HOLDER).succeeded();
        site.putClient("lab", List.of("olga"), List.of(Right.KMIP, Right.CREATE))
                .succeeded();
        site.enrol(SO, "db1", CERTIFICATE).succeeded();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private void govern() {
        site.govern(
                        ADMINISTRATION,
                        "{'name': 'db1', 'keys': {'labels': ['db1/*']}, 'operations': ['destroy'], 'effect': 'deny'}")
                .succeeded();
    }

    /** The words of the request that a call opens, which is then denied. */
    private String denied(Supplier<Answer> call) {
        return decided(call, Verdict.DENY);
    }

    /** The same for a request that is approved, and not yet spent. */
    private String approved(Supplier<Answer> call) {
        return decided(call, Verdict.APPROVE);
    }

    private String decided(Supplier<Answer> call, Verdict verdict) {
        Answer answer = call.get();
        assertFalse(answer.done(), "it needed no votes");
        assertEquals(1, site.pending().size(), answer.text());
        Request request = site.pending().get(0);
        site.vote("ann", request, Verdict.APPROVE);
        site.vote("bob", request, verdict);
        return RequestWording.action(request);
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    /** Made on a machine that has neither a store nor a daemon. */
    private JsonNode request(String name) {
        return new Node(folder.resolve("laptop"), "memory:")
                .run("user request {} --json --out {}", name, folder.resolve("request-" + files++))
                .succeeded()
                .json();
    }

    private Answer enrol(JsonNode request, String options) {
        return site.node.asOfficer(
                "user add {} --request {}" + options,
                request.get("user").asText(),
                request.get("file").asText());
    }

    private boolean logsIn(String login) {
        return site.as(login, (hsm, session) -> "").done();
    }

    private Answer apiToken(String login, String client) {
        return site.as(
                login,
                (hsm, session) -> hsm.clients()
                        .createCredential(session.handle(), client, 30)
                        .secret());
    }

    private Answer jwt(String login, String client, String subject, String... claims) {
        Identity identity = Identity.ofJwt("https://ci.example", subject, "hsm");
        return site.as(
                login,
                (hsm, session) -> hsm.credentials()
                        .create(
                                session.handle(),
                                client,
                                identity,
                                List.of(claims),
                                30,
                                site.account,
                                new FileForm(".jwt", "", ""))
                        .secret());
    }

    @Test
    void the_so_chooses_no_persons_pin_and_people_change_their_own_without_votes() {
        govern();

        assertContains(site.addUser("new", "chosen-by-so").text(), "ferrohsm user request new");
        assertContains(site.resetPin("dba:another").text(), "ferrohsm user request dba");
        assertEquals(List.of(), site.pending());
        site.changePin(DBA, "dba:another").succeeded();
        assertTrue(logsIn("dba:another"));
        assertEquals("set the PIN of the user", denied(() -> site.changePin(Node.PIN, "another")));
        site.node.asOfficer("user remove olga").succeeded();
    }

    @Test
    void an_approval_fits_only_the_pin_whose_fingerprint_it_shows() throws Exception {
        govern();
        JsonNode own = request("dba");
        JsonNode forged = request("dba");

        String words = approved(() -> enrol(own, " --replace"));
        denied(() -> enrol(forged, " --replace"));
        enrol(own, " --replace").succeeded();

        assertContains(
                words, "the PIN with the fingerprint " + own.get("fingerprint").asText());
        assertContains(words, "dba owns the client db1, which can fetch its keys db1/*");
        assertTrue(logsIn(own.get("pin").asText()));
        String hash = Files.readAllLines(Path.of(own.get("file").asText())).get(2);
        for (String login : List.of(DBA, forged.get("pin").asText(), "dba:" + hash)) {
            assertFalse(logsIn(login), login);
        }
    }

    @Test
    void a_request_for_a_pin_opens_a_locked_one_and_is_only_for_its_own_name() {
        JsonNode own = request("dba");
        for (int i = 0; i < 10; i++) {
            logsIn("dba:wrong");
        }
        assertFalse(logsIn(DBA));

        assertContains(enrol(own, "").text(), "use --replace");
        assertContains(enrol(own, " --so").text(), "is for the user dba, not for the SO dba");
        enrol(own, " --replace").succeeded();
        assertTrue(logsIn(own.get("pin").asText()));
    }

    @Test
    void a_pin_that_the_so_may_know_stays_marked_until_approvers_have_seen_a_fingerprint() {
        JsonNode unseen = request("dba");
        enrol(unseen, " --replace").succeeded();
        govern();
        site.changePin(unseen.get("pin").asText(), "dba:changed").succeeded();
        assertContains(denied(() -> apiToken("dba:changed", "db1")), KNOWN);

        JsonNode own = request("dba");
        site.approved(() -> enrol(own, " --replace")).succeeded();
        site.changePin(own.get("pin").asText(), "dba:my-own").succeeded();
        assertFalse(denied(() -> apiToken("dba:my-own", "db1")).contains(KNOWN));
    }

    @Test
    void a_request_for_a_client_says_whether_the_so_may_know_its_owners_pin() {
        govern();
        Supplier<Answer> moreRights = () -> site.putClient("ci", List.of("dba"), List.of(Right.SIGN));
        assertContains(denied(moreRights), KNOWN);

        JsonNode own = request("dba");
        site.approved(() -> enrol(own, " --replace")).succeeded();

        assertEquals(
                "add the client ci; owners: dba; rights: sign; keys: ci/*; dba needs no votes to get credentials for ci",
                denied(moreRights));
    }

    @Test
    void each_credential_of_a_client_that_can_fetch_needs_votes() {
        govern();
        for (String login : List.of(SO, DBA)) {
            List<Supplier<Answer>> calls = List.of(
                    () -> apiToken(login, "db1"), () -> site.enrol(login, "db1", OTHER), () -> jwt(login, "db1", "db"));
            calls.forEach(call ->
                    assertContains(denied(call), "whoever holds this credential of db1 can fetch its keys db1/*"));
        }
        site.revoke(DBA, "db1").succeeded();
        site.approved(() -> site.enrol(DBA, "db1", CERTIFICATE)).succeeded();
        apiToken(OLGA, "lab").succeeded();
    }

    @Test
    void an_approval_of_the_right_to_fetch_covers_only_the_credentials_that_it_names() {
        govern();
        apiToken(OLGA, "lab").succeeded();
        Supplier<Answer> fetch = () -> site.putClient("lab", List.of("olga"), HOLDER);
        assertContains(approved(fetch), "whoever holds a credential that lab already has (");

        apiToken(OLGA, "lab").succeeded();

        denied(fetch);
    }

    @Test
    void a_certificate_moves_to_another_client_only_with_votes() {
        govern();
        site.revoke(SO, "db1").succeeded();
        assertContains(denied(() -> site.enrol(OLGA, "lab", CERTIFICATE)), "has belonged to the client db1");

        site.removeClient("db1").succeeded();
        assertContains(denied(() -> site.enrol(OLGA, "lab", CERTIFICATE)), "has belonged to the client db1");

        site.approved(() -> site.putClient("db1", List.of("olga"), List.of(Right.KMIP)))
                .succeeded();
        assertContains(denied(() -> site.enrol(OLGA, "db1", CERTIFICATE)), "has belonged to an earlier client db1");

        site.approved(() -> site.enrol(OLGA, "lab", CERTIFICATE)).succeeded();
        site.revoke(OLGA, "lab").succeeded();
        site.enrol(OLGA, "lab", CERTIFICATE).succeeded();
    }

    @Test
    void a_jwt_subject_is_neither_shared_nor_taken_by_a_pattern_without_votes() {
        site.putClient("ci", List.of("dba"), List.of(Right.SIGN)).succeeded();
        jwt(DBA, "ci", "repo:acme/app").succeeded();
        govern();
        denied(() -> jwt(OLGA, "lab", "repo:acme/app"));
        site.revoke(SO, "ci").succeeded();

        assertContains(denied(() -> jwt(OLGA, "lab", "", "sub=repo:acme/*")), "has belonged to the client ci");

        jwt(DBA, "ci", "repo:acme/app").succeeded();
        jwt(OLGA, "lab", "repo:acme/other").succeeded();
    }

    @Test
    void an_owner_needs_votes_to_move_an_identity_among_their_own_clients() {
        site.putClient("db2", List.of("dba"), HOLDER).succeeded();
        govern();
        site.revoke(DBA, "db1").succeeded();

        assertContains(denied(() -> site.enrol(DBA, "db2", CERTIFICATE)), "has belonged to the client db1");
    }

    @Test
    void an_edited_file_does_not_take_another_clients_callers() {
        jwt(SO, "db1", "db").succeeded();
        govern();
        String secret = jwt(OLGA, "lab", "own").succeeded().result();

        Answer answer = Answer.of(() -> {
            site.admin.clients().checkCaller(secret, Identity.ofJwt("https://ci.example", "db", "hsm"), List.of());
            return true;
        });

        assertContains(answer.text(), "belongs to another client");
    }
}
