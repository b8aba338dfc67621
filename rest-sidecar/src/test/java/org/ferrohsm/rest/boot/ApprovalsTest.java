// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations.IssuerSettings;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApprovalsTest extends SiteTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"except": ["rotate", "attributes"], "approvals": [{"group": "board", "count": 1}]},
             "rules": [
              {"name": "two", "keys": {"tags": ["two"]}, "operations": ["sign"], "passkeys": "allow",
               "approvals": [{"group": "board", "count": 2}],
               "break-glass": {"approvals": [{"group": "board", "count": 1}], "after": "PT2H"}},
              {"name": "one", "keys": {"labels": ["one*"]}, "operations": ["encrypt", "decrypt", "destroy", "export", "unwrap"],
               "approvals": [{"group": "board", "count": 1}]},
              {"name": "many", "keys": {"labels": ["many"]}, "operations": ["sign"], "activation": {"uses": 5},
               "approvals": [{"group": "board", "count": 1}]},
              {"name": "named", "keys": {"labels": ["named"]}, "operations": ["sign"], "accounts": ["uid:990", "client:ci"]}]}
            """;

    private Person ann;
    private Person bob;
    private Person olga;
    private Web ci;
    private Web eager;
    private Session user;

    @BeforeAll
    void govern() {
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        bob = new Person(site, all, "bob", "board", WebSignature.RS256);
        olga = new Person(site, all, "olga", "board", WebSignature.EdDSA);
        ci = site.client("ci", "*", Right.SIGN, Right.ENCRYPT, Right.DECRYPT);
        user = site.user("wanda");
        eager = site.client("eager", "*", Right.SIGN);
        approved(() -> site.admin.governance().applyPolicy(site.so, POLICY.getBytes(StandardCharsets.UTF_8)));
        all.post("keys", "{'label':'release','type':'ec:P-256','tags':['two']}").expect(201);
        all.create("one", "aes:256");
    }

    private void approved(Runnable change) {
        String request =
                String.valueOf(assertThrows(HsmException.class, change::run).request());
        ann.touch(request).refused(403, "requires a key file");
        ann.vote(request, Verdict.APPROVE).expect(200);
        change.run();
    }

    private Web.Answer ask(String data) {
        return ci.post("keys/release/sign", "{'data':'%s'}", data).expect(202);
    }

    private String approve(Web.Answer waiting) {
        ann.vote(waiting.expect(202).text("request"), Verdict.APPROVE).expect(200);
        return waiting.header("Location");
    }

    @Test
    void two_people_other_than_the_owner_release_one_signature() {
        Web.Answer waiting = ask("rel1");
        String request = waiting.text("request");
        String result = waiting.header("Location");
        assertEquals(waiting.body(), ask("rel1").body());
        olga.touch(request).refused(403, "their own");
        olga.vote(request, Verdict.APPROVE).refused(403, "their own");
        ann.touch(request).expect(200);
        ann.vote(request, Verdict.APPROVE).expect(200);
        ci.get(result).expect(202);
        assertEquals("approved", bob.touch(request).text("state"));
        all.post("/v1/transit/keys/release/rotate", "").expect(200);

        all.get(result).expect(404);
        eager.get("requests/" + request).expect(404);
        String signature = ci.get(result).text("signature");
        assertEquals(signature, ci.get(result).text("signature"));
        assertEquals(
                "true",
                all.post("keys/release/verify", "{'data':'rel1','version':1,'signature':'%s'}", signature)
                        .text("valid"));
        assertEquals(
                List.of("RESULT_READ", "APPROVAL_USE"),
                all.get("audit/records?limit=2&search=" + request).json().findValuesAsText("operation"));
        assertNotEquals(request, ask("rel1").text("request"));
        site.pass(Duration.ofHours(1));
        ci.get(result).expect(404);
    }

    @Test
    void a_denied_call_opens_no_new_request_for_an_hour() {
        Web.Answer waiting = ask("deny");
        ann.vote(waiting.text("request"), Verdict.DENY).expect(200);
        ci.get(waiting.text("result")).refused(403, "denied");
        ci.post("keys/release/sign", "{'data':'deny'}").refused(403, "denied");
        site.pass(Duration.ofHours(1));
        ask("deny");
    }

    @Test
    void a_kept_plaintext_ends_with_its_key() {
        all.create("one-off", "aes:256");
        String ciphertext = ci.get(approve(ci.post("keys/one-off/encrypt", "{'plaintext':'aGk='}")))
                .text("ciphertext");
        String result = approve(ci.post("keys/one-off/decrypt", "{'ciphertext':'%s'}", ciphertext));
        assertEquals("aGk=", ci.get(result).text("plaintext"));
        all.get(approve(all.destroy("keys/one-off?version=1"))).expect(204);
        all.post("keys", "{'label':'one-off','type':'aes:256'}").refused(403, "protects the name");
        KeyOwner owner = new KeyOwner(site, user);
        approved(() -> owner.apply(KeyOwner.aes("one-off", Template.builder())));
        ci.get(result).refused(404, "destroyed");
    }

    @Test
    void a_transit_client_repeats_its_call_but_cannot_ask_in_batches() {
        ci.post("/v1/transit/encrypt/one", "{'batch_input':[{'plaintext':''}]}").refused(403, "call of its own");
        String error = ci.post("/v1/transit/encrypt/one", "{'plaintext':'aGk='}")
                .expect(403)
                .body();
        String request = error.replaceAll(".*/requests/(\\S+) .*", "$1");
        ann.touch(request).refused(403, "requires a key file");
        ann.vote(request, Verdict.APPROVE).expect(200);
        ci.post("/v1/transit/encrypt/one", "{'plaintext':'aGk='}").expect(200);
    }

    @Test
    void calls_that_share_an_activation_get_their_own_results() {
        all.create("many", "ed25519");
        String first = ci.post("keys/many/sign", "{'data':'AQ=='}").text("result");
        String second = approve(ci.post("keys/many/sign", "{'data':'Ag=='}"));
        assertEquals(
                ci.get(first).text("signature"),
                ci.post("keys/many/sign", "{'data':'AQ=='}").text("signature"));
        assertEquals(
                ci.get(second).text("signature"),
                ci.post("keys/many/sign", "{'data':'Ag=='}").text("signature"));
    }

    @Test
    void one_client_cannot_take_all_the_room() {
        for (int i = 1000; i < 1064; i++) {
            eager.post("keys/release/sign", "{'data':'%d'}", i).expect(202);
        }
        eager.post("keys/release/sign", "{'data':''}").expect(429);
        ask("room");
        assertEquals("64", eager.get("requests?limit=60").text("matching"));
        assertEquals(4, eager.get("requests?cursor=60").json().get("items").size());
        assertEquals("0", eager.get("requests?state=approved").text("matching"));
    }

    @Test
    void the_account_of_the_service_admits_no_client() {
        all.create("named", "ed25519");
        ci.post("keys/named/sign", "{'data':''}").expect(200);
        all.post("keys/named/sign", "{'data':''}").refused(403, "is not among");
    }

    @Test
    void granting_access_needs_approval_and_removing_it_does_not() {
        approved(() -> site.admin.clients().put(site.so, Site.ownedByOlga("new", "*"), false));
        approved(() -> site.admin.clients().createCredential(site.so, "new", 1));
        approved(() -> site.admin
                .issuers()
                .create(site.so, new IssuerSettings("id", "https://id.example", "ES256", List.of("a"), 60, 600, 60)));
        site.admin.issuers().revoke(site.so, "id", true);
        site.admin.clients().remove(site.so, "new");
    }

    @Test
    void a_passkey_does_not_count_in_an_emergency() {
        String request = ask("fire").text("request");
        site.pass(Duration.ofHours(2));
        assertEquals("pending", ann.touch(request).text("state"));
        assertEquals("approved", ann.vote(request, Verdict.APPROVE).text("state"));
        ci.post("keys/release/sign", "{'data':'fire'}").expect(200);
        ci.destroy("requests/" + ci.get("requests?search=emergency").text("items/0/id"))
                .refused(403, "a review cannot");
    }

    @ParameterizedTest
    @CsvSource({
        "webauthn.get,webauthn.create,5,something else",
        "@,AAAA,5,something else",
        "approve,deny,5,something else",
        ":7,:8,5,something else",
        "//hsm,//evil,5,not cast on",
        "^hsm,evil,5,not cast on",
        "false,true,5,not cast on",
        "x,x,1,verify its user",
        "x,x,4,verify its user",
        "%s(?=.}),AAAA,5,signature is wrong"
    })
    void a_flawed_assertion_is_no_vote(String part, String flaw, int flags, String words) {
        UnaryOperator<String> change = text -> text.replaceAll(part, flaw);
        ann.touch(
                        ask("flaw").text("request"),
                        change.apply(Person.CLIENT_DATA),
                        change.apply("hsm.example"),
                        flags,
                        change)
                .refused(403, words);
    }

    @Test
    void a_stream_announces_a_request_whose_caller_waits_for_the_result() throws Exception {
        try (Stream<String> lines = ci.lines("events")) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("data:")).iterator();
            String before = events.next();
            CompletableFuture<Web.Answer> call = CompletableFuture.supplyAsync(() -> ci.send(
                    "POST",
                    "keys/one/encrypt",
                    "{\"plaintext\":\"wait\"}",
                    "Content-Type",
                    "application/json",
                    "Prefer",
                    "wait=60"));
            assertNotEquals(before, events.next());
            approve(ci.post("keys/one/encrypt", "{'plaintext':'wait'}"));
            call.get(5, TimeUnit.MINUTES).expect(200);
        }
    }

    @Test
    void the_policy_explains_a_call_by_its_rule() {
        Web.Answer answer = ci.post("policy/explain", "{'key':'one','operation':'decrypt'}");
        assertEquals("needs-approval", answer.text("decision"));
        assertTrue(answer.text("reason").contains("\"one\""));
        ci.post("policy/explain", "{'key':'one','operation':'destroy'}").expect(403);
    }

    @Test
    void a_key_leaves_and_returns_wrapped_once_each_step_is_approved() {
        site.aesKey(user, "one-kek", Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        site.aesKey(user, "one-data", Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_EXTRACTABLE);
        String ciphertext = ci.get(approve(ci.post("keys/one-data/encrypt", "{'plaintext':'aGk='}")))
                .text("ciphertext");
        ci.post("keys/one-kek/wrap", "{'key':'one-data'}").expect(403);
        all.post("keys/one-kek/wrap", "{'key':'one'}").expect(403);
        String wrapped = all.get(approve(all.post("keys/one-kek/wrap", "{'key':'one-data'}")))
                .text("wrapped");
        all.post("keys/one-kek/unwrap", "{'wrapped':'%s','label':'one','type':'aes'}", wrapped)
                .expect(409);
        all.get(approve(all.post("keys/one-kek/unwrap", "{'wrapped':'%s','label':'one-back','type':'aes'}", wrapped)))
                .expect(204);
        assertEquals(
                "aGk=",
                ci.get(approve(ci.post("keys/one-back/decrypt", "{'ciphertext':'%s'}", ciphertext)))
                        .text("plaintext"));
        all.post("keys/one-back/rotate", "").refused(403, "imported");
        all.post("/v1/transit/keys/one-back/rotate", "").refused(403, "imported");
    }

    @Test
    void only_the_requester_withdraws_a_request_and_can_then_ask_again() {
        Web.Answer waiting = ask("undo");
        String request = "requests/" + waiting.text("request");
        all.destroy(request).refused(403, "its own");
        assertEquals("withdrawn by the requester", ci.destroy(request).text("reason"));
        ci.destroy(request).expect(409);
        ci.get(waiting.text("result")).expect(403);
        assertNotEquals(waiting.text("request"), ask("undo").text("request"));
    }

    @Test
    void an_idempotency_key_repeats_an_approved_result_until_the_key_is_suspended() {
        all.create("one-kept", "aes:256");
        Supplier<Web.Answer> call =
                () -> ci.json("POST", "keys/one-kept/encrypt", "{'plaintext':'aGk='}", "Idempotency-Key", "k");
        assertEquals(call.get().body(), call.get().body());
        approve(call.get());
        assertEquals(call.get().text("ciphertext"), call.get().text("ciphertext"));
        ci.json("POST", "keys/one-kept/encrypt", "{'plaintext':''}", "Idempotency-Key", "k")
                .expect(422);
        site.change(user, "one-kept", Transition.SUSPEND);
        call.get().refused(422, "suspended");
    }

    @Test
    void one_approval_changes_the_tags_of_all_versions() {
        all.create("later", "ed25519");
        all.post("/v1/transit/keys/later/rotate", "").expect(200);
        all.get(approve(all.json("PATCH", "keys/later", "{'tags':['two']}"))).expect(204);
        ci.post("keys/later/sign", "{'data':'','version':1}").expect(202);
        assertEquals("two", all.post("keys/later/rotate", "").text("tags/0"));
        assertEquals(
                Set.of("later", "release"),
                Set.copyOf(all.get("keys?tag=two").json().findValuesAsText("label")));

        Web.Answer waiting = all.json("PATCH", "keys/later", "{'label':'free','tags':[]}");
        assertEquals(
                "give all versions of the key \"later\" no policy tags in place of two; give all versions of the key \"later\" the label \"free\", which exempts it from a policy rule",
                all.get("requests/" + waiting.text("request")).text("description"));
        all.get(approve(waiting)).expect(204);
        ci.post("keys/free/sign", "{'data':''}").expect(200);
    }
}
