// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction.Configure;
import org.ferrohsm.core.admin.KeyAction.Edit;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyStatesApiTest extends SiteTest {
    private Web.Answer move(String label, String action) {
        return all.post("keys/" + label + "/state", "{'action':'%s'}", action);
    }

    private List<String> states(String label) {
        return all.get("keys/" + label).json().findValuesAsText("state");
    }

    @Test
    void a_key_goes_to_the_trash_and_comes_back_with_all_its_versions() {
        all.post("keys", "{'label':'orders','type':'rsa:2048','usage':'encrypt'}")
                .expect(201);
        String old = all.post("keys/orders/encrypt", "{'plaintext':'AQ=='}").text("ciphertext");
        all.post("keys/orders/rotate", "").expect(200);
        move("orders", "trash").problem(409, "wrong-state");
        assertEquals(List.of("retired", "active"), states("orders"));

        move("orders", "suspend").expect(204);
        all.post("keys/orders/encrypt", "{'plaintext':'AQ=='}").problem(422, "key-suspended");
        assertTrue(
                move("orders", "trash").expect(204).header("FerroHSM-Effects").contains("trash"));
        all.get("keys/orders").expect(404);
        move("orders", "resume").expect(404);

        move("orders", "restore").expect(204);
        assertEquals(List.of("retired", "suspended"), states("orders"));
        move("orders", "resume").expect(204);
        assertEquals(
                "AQ==",
                all.post("keys/orders/decrypt", "{'ciphertext':'%s'}", old).text("plaintext"));
        assertEquals(
                "2", all.post("keys/orders/encrypt", "{'plaintext':'AQ=='}").text("version"));
        move("orders", "restore").problem(409, "wrong-state");
    }

    @Test
    void a_version_that_was_trashed_earlier_stays_there_until_it_is_named() {
        all.create("logs", "aes:256");
        all.post("keys/logs/rotate", "").expect(200);
        all.post("keys/logs/state", "{'action':'trash','version':1,'reason':'too old'}")
                .expect(204);
        assertTrue(all.get("audit/records?operation=KEY_STATE&limit=1").body().contains("too old"));
        move("logs", "retire").expect(204);
        move("logs", "trash").expect(204);

        move("logs", "restore").expect(204);
        assertEquals(List.of("2"), all.get("keys/logs").json().findValuesAsText("version"));
        all.post("keys/logs/state", "{'action':'restore','version':1}").expect(204);
        assertEquals(List.of("retired", "retired"), states("logs"));
        move("logs", "resume").problem(409, "wrong-state");
    }

    @Test
    void a_restored_version_does_not_take_the_place_of_a_newer_key() {
        all.create("reused", "ed25519");
        String first = all.get("keys/reused").text("versions/0/id");
        move("reused", "suspend").expect(204);
        move("reused", "trash").expect(204);
        all.create("reused", "ed25519");

        all.post("keys/reused/state", "{'action':'restore','id':'%s'}", first).expect(204);
        assertEquals(List.of("suspended", "active"), states("reused"));
        assertEquals("2", all.post("keys/reused/sign", "{'data':''}").text("version"));
    }

    @Test
    void a_repeated_change_takes_effect_once() {
        all.create("twice", "ed25519");
        for (String action : List.of("suspend", "trash", "restore", "resume")) {
            for (int i = 0; i < 2; i++) {
                all.json("POST", "keys/twice/state", "{'action':'" + action + "'}", "Idempotency-Key", action)
                        .expect(204);
            }
        }
        assertEquals(List.of("active"), states("twice"));
        all.json("POST", "keys/twice/state", "{'action':'suspend'}", "If-Match", "\"old\"")
                .problem(412, "etag-mismatch");
    }

    @ParameterizedTest
    @CsvSource({"suspend, SUSPEND", "resume, EDIT", "retire, EDIT", "restore, EDIT", "trash, DESTROY"})
    void each_action_needs_its_own_right(String action, Right right) {
        Right[] others =
                List.of(Right.values()).stream().filter(each -> each != right).toArray(Right[]::new);
        all.create("for-" + action, "ed25519");
        site.client("no-" + action, "*", others)
                .post("keys/for-" + action + "/state", "{'action':'%s'}", action)
                .problem(403, "forbidden");
        site.client("other-" + action, "x*", right)
                .post("keys/for-" + action + "/state", "{'action':'%s'}", action)
                .expect(404);
    }

    @Test
    void the_limit_on_tags_counts_bytes() {
        all.create("long-tags", "aes:256");
        KeyRequest request = KeyRequest.of("long-tags", new Edit("long-tags", Optional.of("\u00e9".repeat(129))));
        Site.assertFault(
                Fault.DATA_LEN_RANGE,
                () -> site.admin.clientKeys().perform(all.token(), request, CallTerms.of("", true)));
    }

    @Test
    void a_negative_setting_is_refused_instead_of_ignored() {
        all.create("below-zero", "aes:256");
        KeyRequest request =
                KeyRequest.of("below-zero", new Configure(Optional.empty(), Optional.of(-5L), Optional.empty()));
        Site.assertFault(
                Fault.ARGUMENTS_BAD,
                () -> site.admin.clientKeys().perform(all.token(), request, CallTerms.of("", true)));
    }

    @Test
    void a_client_cannot_retire_a_key_that_derives() {
        all.create("agree", "x25519");
        move("agree", "retire").refused(403, "cannot be undone");
        all.post("keys/agree/rotate", "").expect(403);
        assertEquals(List.of("active"), states("agree"));
    }

    @Test
    void a_call_without_an_action_changes_nothing() {
        all.create("careful", "ed25519");
        all.post("keys/careful/state", "{}").refused(400, "action");
        all.post("keys/careful/state", "{'action':'suspend','version':0}").refused(400, "1 or more");
        assertEquals(List.of("active"), states("careful"));
    }
}
