// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PolicyModulesTest extends SiteTest {
    private static final String SMALL = order(9000, "EUR");
    private static final String LARGE = order(11000, "EUR");
    private static final String FORBIDDEN = order(1, "USD");

    private Person ann;

    private static String order(int amount, String currency) {
        return Web.base64("{\"amount\":%d,\"currency\":\"%s\"}"
                .formatted(amount, currency)
                .getBytes(StandardCharsets.UTF_8));
    }

    @BeforeAll
    void govern() {
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        byte[] module = Wasm.example("payment");
        byte[] policy = """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"except": ["rotate"], "approvals": [{"group": "board", "count": 1}]},
                 "rules": [{"name": "pay", "keys": {"tags": ["pay"]}, "operations": ["sign", "encrypt"],
                            "module": {"sha256": "%s", "sees-data": 100, "approvals": [{"group": "board", "count": 1}]}},
                           {"name": "out", "keys": {"tags": ["pay"]}, "operations": ["decapsulate", "export"]}]}
                """.formatted(Wasm.sha256(module)).getBytes(StandardCharsets.UTF_8);
        Runnable apply = () -> site.admin.governance().applyPolicyWithModules(site.so, policy, List.of(module));
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE)
                .expect(200);
        apply.run();
        all.post("keys", "{'label':'pay','type':'ec:P-256','tags':['pay']}").expect(201);
    }

    @Test
    void a_call_passes_waits_or_is_denied_as_the_module_says() {
        all.post("keys/pay/sign", "{'data':'%s'}", SMALL).expect(200);
        all.post("keys/pay/sign", "{'data':'%s'}", FORBIDDEN).refused(403, "currency EUR");
        all.post("keys/pay/sign", "{'digest':'%s'}", Web.base64(new byte[32])).refused(403, "must see the message");
        all.upload("keys/pay/sign", "{}").refused(403, "must see the message");
        Web.Answer waiting = all.post("keys/pay/sign", "{'data':'%s'}", LARGE).expect(202);
        ann.vote(waiting.text("request"), Verdict.APPROVE).expect(200);
        assertFalse(all.get(waiting.header("Location"))
                .expect(200)
                .text("signature")
                .isEmpty());
    }

    @Test
    void each_item_of_a_batch_and_each_version_is_decided() {
        all.post("keys", "{'label':'orders','type':'aes:256','tags':['pay']}").expect(201);
        all.post("/v1/transit/keys/orders/rotate", "").expect(200);
        String encrypt = "/v1/transit/encrypt/orders";
        all.post(encrypt, "{'key_version':1,'plaintext':'%s'}", SMALL).expect(200);
        all.post(encrypt, "{'key_version':1,'plaintext':'%s'}", FORBIDDEN).refused(403, "currency EUR");
        all.post(encrypt, "{'batch_input':[{'plaintext':'%s'},{'plaintext':'%1$s'}]}", SMALL)
                .expect(200);
        Web.Answer mixed =
                all.post(encrypt, "{'batch_input':[{'plaintext':'%s'},{'plaintext':'%s'}]}", SMALL, FORBIDDEN);
        mixed.refused(400, "currency EUR");
        assertEquals(1, mixed.body().split("\"ciphertext\"", -1).length - 1, mixed.body());
        all.post("/v1/transit/sign/pay", "{'input':'%s'}", SMALL).expect(200);
        all.post(encrypt, "{'batch_input':[{'plaintext':'%s'}]}", LARGE).refused(403, "call of its own");
        all.post("/v1/transit/sign/pay", "{'prehashed':true,'input':'%s'}", Web.base64(new byte[32]))
                .refused(403, "must see the message");
    }

    @Test
    void a_shared_secret_that_could_sign_past_the_module_stays_inside_and_the_refusal_names_the_rule() {
        all.post("keys", "{'label':'kem','type':'ml-kem:512','tags':['pay']}").expect(201);
        all.post("keys/kem/decapsulate", "{'ciphertext':'%s'}", Web.base64(new byte[768]))
                .refused(403, "its module cannot decide on this call");
    }

    @Test
    void the_pages_name_the_module_and_its_quorum() {
        String rules = all.get("policy/rules").body();
        assertTrue(rules.contains(Wasm.sha256(Wasm.example("payment")) + "."), rules);
        assertTrue(rules.contains("The module can ask for the approval of 1 person"), rules);
    }
}
