// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.rest.http.Json;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransitTest extends SiteTest {
    @BeforeAll
    void createKey() {
        all.send("PUT", "/v1/transit/keys/data", "").expect(200);
    }

    @Test
    void both_apis_open_what_transit_encrypts() {
        Web.Answer made = all.post(
                "/v1/sops/datakey/plaintext/data", "{'bits':128,'context':'','key_version':'0','unheard_of':1}");
        assertEquals(16, made.bytes("data/plaintext").length);
        assertTrue(made.text("data/ciphertext").startsWith("vault:v1:"));
        assertEquals(
                made.text("data/plaintext"),
                all.post("/v1/sops/decrypt/data", "{'ciphertext':'%s'}", made.text("data/ciphertext"))
                        .text("data/plaintext"));
        assertEquals(
                made.text("data/plaintext"),
                all.post("keys/data/decrypt", "{'ciphertext':'%s'}", made.text("data/ciphertext"))
                        .text("plaintext"));
        assertFalse(
                all.post("/v1/sops/datakey/wrapped/data", "").expect(200).body().contains("plaintext"));
    }

    @ParameterizedTest
    @CsvSource({
        "ecdsa-p256,sign,signature",
        "ed25519,sign,signature",
        "rsa-2048,sign,signature",
        "hmac,hmac,hmac",
        "ecdsa-secp256k1,sign,signature",
        "mldsa-44,sign,signature",
        "mldsa-87,sign,signature"
    })
    void a_signature_verifies_after_a_rotation(String type, String route, String field) {
        assertEquals(
                type,
                all.post("/v1/transit/keys/" + type, "{'type':'%s'}", type).text("data/type"));
        String signature = all.post("/v1/transit/" + route + "/" + type + "/sha2-512", "{'input':'AQ=='}")
                .text("data/" + field);
        assertEquals("2", all.post("/v1/transit/keys/" + type + "/rotate", "").text("data/latest_version"));
        assertEquals(
                List.of("true", "false"),
                all.post(
                                "/v1/transit/verify/" + type,
                                "{'hash_algorithm':'sha2-512','batch_input':[{'input':'AQ==','%1$s':'%2$s'},{'input':'Ag==','%1$s':'%2$s'}]}",
                                field,
                                signature)
                        .json()
                        .findValuesAsText("valid"));
    }

    @Test
    void protection_that_is_not_supported_is_refused_by_name() {
        all.post("/v1/transit/keys/other", "{'exportable':true}").refused(400, "exportable");
        all.send("GET", "/v1/transit/keys/data", "", "X-Vault-Namespace", "team")
                .refused(400, "X-Vault-Namespace");
        all.send("GET", "/v1/transit/keys/data", "", "X-Vault-Namespace", "root")
                .expect(200);
        all.post("/v1/transit/encrypt/data", "{'batch_input':[{'plaintext':''},{'plaintext':'','nonce':'AQ=='}]}")
                .refused(400, "nonce");
        all.send("GET", "/v1/transit/keys/data", "", "X-Vault-Wrap-TTL", "5m").refused(400, "X-Vault-Wrap-TTL");
        all.get("/v1/transit/export/encryption-key/data").refused(403, "never leave");
    }

    @Test
    void creating_a_key_again_changes_nothing() {
        assertEquals("1", all.post("/v1/transit/keys/data", "").text("data/latest_version"));
        Web.Answer other = all.post("/v1/transit/keys/data", "{'type':'ed25519'}");
        assertEquals("aes256-gcm96", other.text("data/type"));
        assertTrue(other.text("warnings/0").contains("was not changed"));
    }

    @Test
    void a_key_is_trimmed_and_deleted_only_with_the_right_to_destroy() {
        String key = "/v1/transit/keys/doomed";
        Web user = site.client("user", "*");
        all.post(key, "").expect(200);
        all.post(key + "/rotate", "").expect(200);
        all.post(key + "/rotate", "").expect(200);

        all.post(key + "/trim", "{'min_available_version':4}").expect(400);
        all.post(key + "/trim", "{'min_available_version':2}").refused(400, "version 1 is still in use");
        all.post(key + "/config", "{'min_encryption_version':2}").expect(200);
        all.post(key + "/config", "{'min_encryption_version':1}").refused(400, "cannot be undone");
        all.post(key + "/trim", "{'min_available_version':2}").refused(400, "version 1 still decrypts");
        all.post(key + "/config", "{'min_decryption_version':3}").refused(400, "raise both");
        all.post(key + "/config", "{'min_decryption_version':2}").expect(200);
        assertEquals("2", all.post(key + "/trim", "{'min_available_version':2}").text("data/min_available_version"));
        all.post(key + "/config", "{'min_decryption_version':1}").refused(400, "cannot be lowered");
        assertEquals("2", all.get(key).text("data/min_decryption_version"));
        all.send("DELETE", key, "").refused(400, "deletion_allowed");
        user.post(key + "/config", "{'deletion_allowed':true}").expect(403);
        all.post(key + "/config", "{'deletion_allowed':true}").expect(200);
        assertEquals("true", all.post(key + "/rotate", "").text("data/deletion_allowed"));
        user.send("DELETE", key, "").expect(403);
        all.send("DELETE", key, "").expect(204);
        all.get(key).expect(404);
        assertEquals("false", all.post(key, "").text("data/deletion_allowed"));
    }

    @Test
    void random_bytes_have_the_requested_length() {
        assertEquals(32, all.post("/v1/transit/random", "").bytes("data/random_bytes").length);
        assertTrue(all.post("/v1/transit/random/5", "{'format':'hex'}")
                .text("data/random_bytes")
                .matches("[0-9a-f]{10}"));
        all.post("/v1/transit/random/999999", "").expect(400);
    }

    @Test
    void an_old_version_encrypts_until_the_minimum_is_raised() {
        String key = "/v1/transit/keys/pinned";
        String first = "{'plaintext':'aGk=','key_version':1}";
        all.post(key, "").expect(200);
        all.post(key + "/rotate", "").expect(200);
        String ciphertext = all.post("/v1/transit/encrypt/pinned", first).text("data/ciphertext");
        all.post(key + "/config", "{'min_encryption_version':3}").expect(400);
        all.post(key + "/config", "{'min_encryption_version':2}").expect(200);
        assertEquals("2", all.get(key).text("data/min_encryption_version"));
        all.post("/v1/transit/encrypt/pinned", first).refused(400, "retired");
        all.post("/v1/transit/decrypt/pinned", "{'ciphertext':'%s'}", ciphertext)
                .expect(200);
        all.post("/v1/transit/hmac/pinned", "{'input':''}").refused(400, "type hmac");
    }

    @Test
    void the_questions_of_vault_status_need_no_token() {
        Web anybody = site.with("");
        assertEquals("false", anybody.get("/v1/sys/seal-status").text("sealed"));
        assertEquals("false", anybody.get("/v1/sys/leader").text("ha_enabled"));
        assertEquals("false", anybody.get("/v1/sys/health").text("performance_standby"));
        assertEquals("true", anybody.get("/v1/sys/init").text("initialized"));
    }

    @Test
    void renewing_a_token_never_extends_its_life() {
        site.pass(Duration.ofDays(1));
        Web.Answer lease = all.post("/v1/auth/token/renew-self", "{'increment':'9999h'}");
        assertEquals(all.token(), lease.text("auth/client_token"));
        assertEquals(Duration.ofDays(365).toSeconds(), Long.parseLong(lease.text("auth/lease_duration")));
    }

    @Test
    void a_mount_can_have_several_words_and_the_shortest_counts() {
        String made = all.post("/v1/team/a/transit/encrypt/data", "{'plaintext':'aGk='}")
                .text("data/ciphertext");
        assertEquals(
                "aGk=",
                all.post("/v1/b/c/decrypt/data", "{'ciphertext':'%s'}", made).text("data/plaintext"));
        assertEquals("hash", all.post("/v1/transit/keys/hash", "").text("data/name"));
        assertEquals("keys", all.post("/v1/a/b/keys/keys", "").text("data/name"));
        all.get("/v1/transit/encrypt/keys").expect(405);
        all.get("/v1/team//transit/keys/data").expect(400);
        assertEquals("transit", all.get("/v1/sys/mounts/team/a").text("data/type"));
    }

    @Test
    void a_missing_key_is_a_bad_request_unless_it_is_read() {
        for (String path : List.of("datakey/wrapped/none", "keys/none/rotate", "keys/none/config")) {
            all.post("/v1/transit/" + path, "{'plaintext':''}").refused(400, "no key with that label");
        }
        all.post("/v1/transit/sign/none", "{'batch_input':[{'input':''}]}").refused(400, "{\"errors\"");
        all.send("DELETE", "/v1/transit/keys/none", "").expect(400);
        all.get("/v1/transit/keys/none").expect(404);
        site.client("empty", "nothing").send("LIST", "/v1/transit/keys", "").refused(404, "{\"errors\":[]}");
    }

    @ParameterizedTest
    @CsvSource({"decrypt,400,400", "decrypt,207,207", "decrypt,204,400", "rewrap,207,200"})
    void an_element_with_an_unknown_version_fails_alone(String route, int asked, int status) {
        String good =
                all.post("/v1/transit/encrypt/data", "{'plaintext':'aGk='}").text("data/ciphertext");
        String body = all.post(
                        "/v1/transit/" + route + "/data",
                        "{'partial_failure_response_code':%d,'batch_input':[{'ciphertext':'%s'},{'ciphertext':'%s'}]}",
                        asked,
                        good.replace(":v1:", ":v9:"),
                        good)
                .expect(status)
                .body();
        JsonNode results = Json.parse(body.getBytes(StandardCharsets.UTF_8)).at("/data/batch_results");
        assertTrue(results.get(0).get("error").asText().contains("no version 9"));
        assertFalse(results.get(1).has("error"));
    }

    @Test
    void a_misspelt_field_causes_a_warning() {
        assertTrue(all.post("/v1/transit/keys/misspelt", "{'derrived':true}")
                .text("warnings/0")
                .contains("derived"));
        assertTrue(all.post("/v1/transit/keys/misspelt", "{'derived':0}")
                .json()
                .get("warnings")
                .isNull());
    }

    @Test
    void hashes_have_their_published_values() {
        assertEquals(
                "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
                all.post("/v1/transit/hash", "{'input':'YWJj'}").text("data/sum"));
        assertEquals(
                "e642824c3f8cf24ad09234ee7d3c766fc9a3a5168d0c94ad73b46fdf",
                all.post("/v1/transit/hash/sha3-224", "{'input':'YWJj'}").text("data/sum"));
        assertEquals(20, all.post("/v1/transit/random/all/20", "").bytes("data/random_bytes").length);
    }

    @Test
    void capabilities_follow_the_clients_rights_and_keys() {
        JsonNode data = site.client("narrow", "app-*", Right.ENCRYPT, Right.DESTROY)
                .post(
                        "/v1/sys/capabilities-self",
                        "{'paths':['a/b/encrypt/app-1','a/decrypt/app-1','a/encrypt/other','a/keys/app-1']}")
                .json()
                .get("data");
        assertEquals(
                "{'a/b/encrypt/app-1':['update'],'a/decrypt/app-1':['deny'],'a/encrypt/other':['deny'],'a/keys/app-1':['delete','read']}",
                data.toString().replace('"', '\''));
    }
}
