// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Derived keys, minimum versions and automatic rotation, together with the other interfaces and with a policy. */
@Tag("slow")
class TransitSettingsTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "ask", "keys": {"labels": ["ask"]}, "operations": ["decrypt"], "approvals": [{"group": "board", "count": 1}]},
                       {"name": "twice", "keys": {"labels": ["twice"]}, "operations": ["encrypt"], "total": 2}]}
            """;

    private Site site;
    private Web all;
    private KeyOwner owner;
    private Person ann;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        site = new Site(folder);
        all = site.client("all", "*", Right.values());
        owner = new KeyOwner(site, site.user("owner"));
        ann = new Person(site, all, "ann", "board", WebSignature.ES256);
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    private Web.Answer transit(String path, String json, Object... values) {
        return all.post("/v1/transit/" + path, json, values);
    }

    private String encrypt(String key, String context) {
        return transit("encrypt/" + key, "{'plaintext':'aGk=','context':'%s'}", context)
                .text("data/ciphertext");
    }

    private Web.Answer decrypt(String key, String ciphertext, String context) {
        return transit("decrypt/" + key, "{'ciphertext':'%s','context':'%s'}", ciphertext, context);
    }

    private void govern(String policy) {

        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, policy.getBytes(StandardCharsets.UTF_8));
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE);
        apply.run();
    }

    private String approve(Web.Answer refusal) {
        Matcher request = Pattern.compile("requests/([0-9a-f-]{36})")
                .matcher(refusal.expect(403).body());
        assertTrue(request.find());
        return ann.vote(request.group(1), Verdict.APPROVE).text("description");
    }

    private void beginDecrypting(String label) {
        site.runtime
                .crypto()
                .decryptInit(
                        owner.session(),
                        new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128)),
                        owner.version(label).handle());
    }

    @Test
    void a_derived_key_works_only_with_its_context_also_after_the_command_has_rotated_it() {
        transit("keys/tenants", "{'derived':true}").expect(200);
        String first = encrypt("tenants", "YQ==");
        owner.apply(NamedChange.rotate("tenants"));
        String second = transit("rewrap/tenants", "{'ciphertext':'%s','context':'YQ=='}", first)
                .text("data/ciphertext");
        for (String ciphertext : List.of(first, second)) {
            assertEquals("aGk=", decrypt("tenants", ciphertext, "YQ==").text("data/plaintext"));
            decrypt("tenants", ciphertext, "Yg==").expect(400);
            decrypt("tenants", ciphertext, "").refused(400, "context");
        }
        all.post("keys/tenants/encrypt", "{'plaintext':''}").refused(400, "derived");
        Site.assertFault(Fault.MECHANISM_INVALID, () -> beginDecrypting("tenants"));
        owner.move("tenants", Transition.SUSPEND);
        decrypt("tenants", second, "YQ==").refused(400, "suspended");
    }

    @Test
    void another_key_ignores_a_context_and_no_algorithm_can_smuggle_one_in() {
        transit("keys/plain", "").expect(200);
        decrypt("plain", encrypt("plain", "YQ=="), "Yg==").expect(200);
        transit("keys/signers", "{'type':'ed25519','derived':true}").expect(200);
        all.post("keys/signers/sign", "{'data':'','algorithm':'EdDSA;YQ==;0;;;0'}")
                .expect(422);
    }

    @Test
    void a_derived_signing_key_shows_no_public_key_of_its_own() {
        transit("keys/signers", "{'type':'ed25519','derived':true}").expect(200);
        all.get("keys/signers/public").expect(404);
        all.post("keys/signers/csr", "{'subject':'CN=x'}").refused(422, "derived");
        all.get("/v1/transit/export/public-key/signers").refused(400, "each context");
    }

    @Test
    void the_strict_profile_derives_keys_but_no_nonces(@TempDir Path folder) throws IOException {
        try (Site strict = new Site(folder, Map.of("token.profile", "strict"))) {
            Web web = strict.client("all", "*", Right.values());
            web.post("/v1/transit/keys/search", "{'derived':true,'convergent_encryption':true}")
                    .refused(400, "strict");
            web.post("/v1/transit/keys/tenants", "{'derived':true}").expect(200);
            String made = web.post("/v1/transit/encrypt/tenants", "{'plaintext':'aGk=','context':'YQ=='}")
                    .text("data/ciphertext");
            web.post("/v1/transit/decrypt/tenants", "{'ciphertext':'%s','context':'YQ=='}", made)
                    .expect(200);
        }
    }

    @Test
    void two_nodes_add_one_version_between_them_and_agree_on_the_minimum(@TempDir Path folder) throws IOException {
        Map<String, String> settings = Map.of("store", "sqlite:" + folder.resolve("store.db"));
        Map<String, String> environment = Map.of(
                "HOME",
                folder.toString(),
                "FERROHSM_CONF",
                folder.resolve("empty.conf").toString());
        try (Site first = new Site(folder, settings);
                HsmRuntime other = HsmRuntime.open(
                        HsmConfig.of(ConfigValues.load(environment, settings)), first.clock, () -> 0L)) {
            ClientKeyOperations second = new LocalAdministration(other, other.newApplication("second"))
                    .operations()
                    .clientKeys();
            Web web = first.client("all", "*", Right.values());
            web.post("/v1/transit/keys/timed", "{'auto_rotate_period':'1h'}").expect(200);
            KeyRequest call = KeyRequest.of("timed", new KeyAction.Encrypt(new byte[1], new byte[0], false));
            CallTerms terms = CallTerms.of("", false);
            byte[] old = second.perform(web.token(), call, terms).data();
            for (int version = 2; version <= 6; version++) {
                first.pass(Duration.ofMinutes(61));
                CompletableFuture<Long> racing = CompletableFuture.supplyAsync(
                        () -> second.perform(web.token(), call, terms).version(), task -> new Thread(task).start());
                assertEquals(
                        version,
                        first.admin
                                .clientKeys()
                                .perform(web.token(), call, terms)
                                .version());
                assertEquals(version, racing.join());
            }
            web.post("/v1/transit/keys/timed/config", "{'min_decryption_version':2}")
                    .expect(200);
            Site.assertFault(
                    Fault.KEY_FUNCTION_NOT_PERMITTED,
                    () -> second.perform(
                            web.token(),
                            KeyRequest.of("timed", 1, new KeyAction.Decrypt(old, new byte[0], false)),
                            terms));
        }
    }

    @Test
    void convergent_messages_share_a_nonce_only_if_all_their_parts_are_equal() {
        transit("keys/search", "{'derived':true,'convergent_encryption':true}").expect(200);
        assertEquals(encrypt("search", "YQ=="), encrypt("search", "YQ=="));
        List<String> parts = List.of("YQ== aGk= ", "Yg== aGk= ", "YQ== aGk= YQ==", "YQ== aQ== aA==");
        assertEquals(
                parts.size(),
                parts.stream()
                        .map(each -> transit(
                                        "encrypt/search",
                                        "{'context':'%s','plaintext':'%s','associated_data':'%s'}",
                                        (Object[]) each.split(" ", -1))
                                .text("data/ciphertext")
                                .substring(0, "vault:v1:".length() + 16))
                        .distinct()
                        .count());
    }

    @Test
    void an_approval_covers_one_context_and_a_limit_covers_all() {
        govern(POLICY);
        transit("keys/ask", "{'derived':true}").expect(200);
        String ciphertext = encrypt("ask", "YQ==");
        approve(decrypt("ask", ciphertext, "YQ=="));
        decrypt("ask", encrypt("ask", "Yg=="), "Yg==").expect(403);
        decrypt("ask", ciphertext, "YQ==").expect(200);

        transit("keys/twice", "{'derived':true}").expect(200);
        encrypt("twice", "YQ==");
        encrypt("twice", "Yg==");
        transit("encrypt/twice", "{'plaintext':'','context':'Yw=='}").refused(403, "allows 2 uses");
    }

    @Test
    void an_approved_message_cannot_be_encrypted_for_another_context() {
        govern(POLICY.replace("\"decrypt\"", "\"encrypt\""));
        transit("keys/ask", "{'derived':true}").expect(200);
        approve(transit("encrypt/ask", "{'plaintext':'aGk=','context':'YQ=='}"));
        transit("encrypt/ask", "{'plaintext':'aGk=','context':'Yg=='}").expect(403);
        encrypt("ask", "YQ==");
    }

    @Test
    void a_version_below_the_minimum_is_refused_everywhere_until_that_is_lowered() {
        transit("keys/old", "").expect(200);
        String ciphertext = encrypt("old", "");
        transit("keys/old/rotate", "").expect(200);
        site.client("reader", "*", Right.DECRYPT)
                .post("/v1/transit/keys/old/config", "{'min_decryption_version':2}")
                .expect(403);
        Web.Answer raised = transit("keys/old/config", "{'min_decryption_version':2}");
        assertEquals("disable version 1 of 2 of old", raised.header("FerroHSM-Effects"));
        assertFalse(raised.json().at("/data/keys").has("1"));
        decrypt("old", ciphertext, "").refused(400, "too old");
        all.post("keys/old/decrypt", "{'ciphertext':'%s'}", ciphertext).refused(422, "min_decryption_version");
        Site.assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> beginDecrypting("old@1"));

        owner.apply(NamedChange.rename(Target.named("old"), "new"));
        assertEquals("2", all.get("/v1/transit/keys/new").text("data/min_decryption_version"));
        transit("keys/new/config", "{'min_decryption_version':1}").expect(200);
        decrypt("new", ciphertext, "").expect(200);
        assertEquals(List.of("new@1 active", "new active"), owner.versions("new"));
    }

    @Test
    void settings_are_changed_together_or_not_at_all() {
        transit("keys/both", "").expect(200);
        transit("keys/both/rotate", "").expect(200);
        transit("keys/both/config", "{'min_encryption_version':2,'min_decryption_version':2,'auto_rotate_period':'1m'}")
                .refused(400, "an hour");
        assertEquals(List.of("both@1 active", "both active"), owner.versions("both"));
        govern(POLICY);
        String change = "{'min_encryption_version':2,'min_decryption_version':2}";
        assertEquals(
                "retire version 1 of 2 of both; disable version 1 of 2 of both",
                approve(transit("keys/both/config", change)));
        assertEquals("2", transit("keys/both/config", change).text("data/min_decryption_version"));
    }

    @Test
    void a_version_that_a_wrong_clock_has_dated_far_ahead_is_replaced_once() {
        site.stepClock(Duration.ofDays(30));
        transit("keys/misdated", "{'auto_rotate_period':'1h'}").expect(200);
        site.stepClock(Duration.ofDays(-30));

        for (int call = 0; call < 2; call++) {
            assertTrue(encrypt("misdated", "").startsWith("vault:v2:"));
        }
    }

    @Test
    void a_key_that_is_due_gets_one_version_however_many_ask_and_keeps_its_period() {
        assertEquals(
                "5400", transit("keys/timed", "{'auto_rotate_period':'1h30m'}").text("data/auto_rotate_period"));
        Web user = site.client("user", "*", Right.ENCRYPT, Right.CREATE);
        user.post("/v1/transit/keys/other", "{'auto_rotate_period':'1h'}").refused(403, "rotate");
        site.pass(Duration.ofMinutes(89));
        assertTrue(encrypt("timed", "").startsWith("vault:v1:"));
        site.pass(Duration.ofDays(1));
        Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> user.post("keys/timed/encrypt", "{'plaintext':''}")
                                .text("ciphertext"),
                        task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(call -> assertTrue(call.join().startsWith("fhsm:v2:")));
        owner.apply(NamedChange.rotate("timed"));
        site.pass(Duration.ofMinutes(91));
        assertEquals("4", all.get("/v1/transit/keys/timed").text("data/latest_version"));
        transit("keys/timed/config", "{'auto_rotate_period':0}").expect(200);
        site.pass(Duration.ofDays(1));
        assertTrue(encrypt("timed", "").startsWith("vault:v4:"));
    }

    @Test
    void a_period_ends_no_emergency_stop_and_passes_no_quorum() {
        transit("keys/timed", "{'auto_rotate_period':'1h'}").expect(200);
        owner.move("timed", Transition.SUSPEND);
        site.pass(Duration.ofDays(1));
        transit("encrypt/timed", "{'plaintext':''}").refused(400, "suspended");
        owner.move("timed", Transition.RESUME);

        govern(POLICY);
        assertTrue(encrypt("timed", "").startsWith("vault:v1:"));
        Web.Answer key = all.get("/v1/transit/keys/timed");
        assertEquals("0", key.text("data/auto_rotate_period"));
        assertTrue(key.text("warnings/0").contains("approval of each rotation"));
        transit("keys/timed/config", "{'auto_rotate_period':'1h'}").refused(400, "rotate-after");
        transit("keys/late", "{'auto_rotate_period':'1h'}").refused(400, "rotate-after");
        all.get("/v1/transit/keys/late").expect(404);
    }
}
