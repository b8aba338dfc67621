// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.crypto.KeyAgreement;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.rest.http.Problem;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReasonsTest extends SiteTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "guarded", "keys": {"tags": ["guarded"]}, "operations": ["sign", "destroy", "derive", "decrypt"],
               "approvals": [{"group": "board", "count": 1}], "decide-within": "PT10M"},
              {"name": "free", "keys": {"tags": ["guarded"]}, "operations": ["export", "encrypt"]},
              {"name": "inside", "keys": {"tags": ["inside"]}, "operations": ["derive", "decapsulate"]},
              {"name": "kept", "keys": {"tags": ["inside"]}, "operations": ["export", "sign"], "effect": "deny"},
              {"name": "lopsided", "keys": {"tags": ["lopsided"]}, "operations": ["derive", "export"]},
              {"name": "opening", "keys": {"tags": ["lopsided"]}, "operations": ["decrypt"], "approvals": [{"group": "board", "count": 1}]},
              {"name": "once", "keys": {"tags": ["once"]}, "operations": ["sign"], "total": 1}]}
            """;

    private Person ann;

    @BeforeAll
    void govern() {
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8));
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE)
                .expect(200);
        apply.run();
        create("release", "ec:P-256", "guarded");
    }

    private void create(String label, String type, String tag) {
        all.post("keys", "{'label':'%s','type':'%s','tags':['%s']}", label, type, tag)
                .expect(201);
    }

    private Web.Answer ask(String data) {
        return all.json(
                "POST",
                "keys/release/sign",
                "{'data':'" + data + "'}",
                "Idempotency-Key",
                UUID.randomUUID().toString());
    }

    private Web.Answer decide(Web.Answer waiting, Verdict... verdicts) {
        for (Verdict verdict : verdicts) {
            ann.vote(waiting.expect(202).text("request"), verdict).expect(200);
        }
        return all.get(waiting.header("Location"));
    }

    private static void assertAbout(Web.Answer waiting, Web.Answer refusal, String reason) {
        JsonNode problem = refusal.problem(403, reason);
        assertEquals("rejected", problem.path("code").asText());
        assertEquals(waiting.text("request"), problem.path("request").asText());
        assertEquals(waiting.text("page"), problem.path("page").asText());
    }

    @Test
    void each_way_in_which_a_request_ends_has_its_own_reason() {
        Web.Answer denied = ask("deny");
        assertAbout(denied, decide(denied, Verdict.DENY), "approval-denied");
        assertAbout(denied, ask("deny"), "approval-denied");

        Web.Answer revoked = ask("back");
        assertAbout(revoked, decide(revoked, Verdict.APPROVE, Verdict.REVOKE), "approval-revoked");

        Web.Answer withdrawn = ask("gone");
        all.destroy("requests/" + withdrawn.text("request")).expect(200);
        assertAbout(withdrawn, decide(withdrawn), "approval-withdrawn");

        Web.Answer second = ask("same");
        decide(ask("same"), Verdict.APPROVE).expect(200);
        assertAbout(second, decide(second), "approval-consumed");

        Web.Answer late = ask("late");
        site.pass(Duration.ofMinutes(11));
        assertAbout(late, decide(late), "approval-expired");
    }

    @Test
    void a_call_that_cannot_wait_says_where_to_approve_it() {
        JsonNode problem = all.post("keys/release/csr", "{'subject':'CN=a'}").problem(403, "approval-required");
        assertTrue(
                problem.path("page").asText().endsWith(problem.path("request").asText()));
        ann.vote(problem.path("request").asText(), Verdict.APPROVE).expect(200);
        all.post("keys/release/csr", "{'subject':'CN=a'}").expect(200);

        create("vault", "aes:256", "guarded");
        String ciphertext =
                all.post("keys/vault/encrypt", "{'plaintext':'AQ=='}").text("ciphertext");
        assertFalse(all.post("keys/vault/rewrap", "{'ciphertext':'%s'}", ciphertext)
                .problem(403, "approval-required")
                .has("request"));
    }

    @Test
    void a_used_up_quota_is_not_a_denial() {
        create("single", "ed25519", "once");
        all.post("keys/single/sign", "{'data':''}").expect(200);
        all.post("keys/single/sign", "{'data':''}").expect(403);
        create("never", "ed25519", "inside");
        all.post("keys/never/sign", "{'data':''}").problem(403, "policy-denied");
    }

    @Test
    void a_misspelt_tag_makes_no_key_and_changes_none() {
        all.post("keys", "{'label':'typo','type':'ed25519','tags':['gaurded']}").problem(422, "unknown-tag");
        all.get("keys/typo").expect(404);
        all.json("PATCH", "keys/release", "{'tags':['gaurded']}").problem(422, "unknown-tag");
    }

    @Test
    void states_need_the_approvals_of_the_commands_and_only_suspending_needs_none() {
        create("moved", "ed25519", "guarded");
        all.post("keys/moved/state", "{'action':'suspend'}").expect(204);
        for (String step : List.of("trash destroy", "restore state", "resume state", "retire state")) {
            Web.Answer waiting = all.post("keys/moved/state", "{'action':'%s'}", step.split(" ", -1)[0])
                    .expect(202);
            assertEquals(
                    step.split(" ", -1)[1],
                    all.get("requests/" + waiting.text("request")).text("operation"));
            decide(waiting, Verdict.APPROVE).expect(204);
        }
        all.post("keys/moved/sign", "{'data':''}").problem(422, "key-retired");
    }

    @Test
    void another_reason_does_not_reopen_a_denied_change() {
        create("stays", "ed25519", "guarded");
        decide(all.post("keys/stays/state", "{'action':'retire'}"), Verdict.DENY)
                .problem(403, "approval-denied");
        all.post("keys/stays/state", "{'action':'retire','version':1,'reason':'please'}")
                .problem(403, "approval-denied");
    }

    @Test
    void refused_rotations_do_not_push_out_their_denial() {
        create("unturned", "ed25519", "guarded");
        decide(all.post("keys/unturned/rotate", ""), Verdict.DENY).problem(403, "approval-denied");
        // A client has 256 kept calls.
        for (int i = 0; i < 258; i++) {
            all.send("POST", "keys/unturned/rotate", "", "Idempotency-Key", "again-" + i)
                    .problem(403, "approval-denied");
        }
    }

    @Test
    void neither_results_nor_withdrawn_calls_push_out_a_denial() {
        decide(ask("nope"), Verdict.DENY).problem(403, "approval-denied");
        for (int i = 0; i < 257; i++) {
            all.json("POST", "keys", "{'label':'filler-" + i + "','type':'aes:256'}", "Idempotency-Key", "new-" + i)
                    .expect(201);
            all.destroy("requests/" + ask("fill").text("request")).expect(200);
        }
        ask("nope").problem(403, "approval-denied");
    }

    @Test
    void open_sets_have_at_most_32_mib_and_one_that_has_ended_gives_way() {
        create("sets", "ed25519", "guarded");
        IntFunction<Web.Answer> ask = number -> all.post(
                "keys/sets/sign-files",
                "{'files':[{'name':'f%s','data':'%s'}]}",
                number,
                Web.base64(new byte[2_000_000]));
        List<String> requests = IntStream.range(0, 16)
                .mapToObj(number -> ask.apply(number).expect(202).text("request"))
                .toList();

        ask.apply(16).refused(429, "32 MiB");
        ask.apply(0).expect(202);
        all.destroy("requests/" + requests.get(0)).expect(200);
        ask.apply(16).expect(202);
    }

    @Test
    void a_daemon_of_an_earlier_release_is_named_as_the_cause() {
        assertTrue(Problem.of(Fault.FUNCTION_NOT_SUPPORTED.because("")).detail().contains("upgrade and restart"));
    }

    @Test
    void a_shared_secret_waits_for_approval_and_leaves_only_if_the_policy_allows_export() throws Exception {
        KeyPair peer = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        String body = "{'publicKey':'" + Web.base64(peer.getPublic().getEncoded()) + "'}";
        create("agree", "x25519", "guarded");
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(peer.getPrivate());
        agreement.doPhase(
                KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(all.pem("keys/agree/public"))),
                true);
        Web.Answer waiting = all.post("keys/agree/derive", body);
        assertArrayEquals(
                agreement.generateSecret(), decide(waiting, Verdict.APPROVE).bytes("secret"));
        all.post("keys/agree/state", "{'action':'suspend'}").expect(204);
        decide(waiting).problem(422, "key-suspended");

        create("sealed", "x25519", "inside");
        all.post("keys/sealed/derive", body).problem(403, "policy-denied");
        // With the secret, nobody would need the approval to decrypt.
        create("shortcut", "x25519", "lopsided");
        all.post("keys/shortcut/derive", body).problem(403, "policy-denied");
        create("capsule", "ml-kem:512", "inside");
        all.post("keys/capsule/decapsulate", "{'ciphertext':'%s'}", Web.base64(new byte[768]))
                .problem(403, "policy-denied");
    }
}
