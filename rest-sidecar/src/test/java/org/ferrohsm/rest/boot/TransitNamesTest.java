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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.WebSignature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which key a Vault client gets under a name, when the name is new or others have changed it. */
@Tag("slow")
class TransitNamesTest {
    private static final String FOR_A = "{'plaintext':'aGk=','context':'YQ=='}";

    private Site site;
    private Web all;
    private KeyOwner owner;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        site = new Site(folder);
        all = site.client("all", "*", Right.values());
        owner = new KeyOwner(site, site.user("owner"));
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    private Web.Answer transit(String path, String json, Object... values) {
        return all.post("/v1/transit/" + path, json, values);
    }

    private void govern() {
        Person ann = new Person(site, all, "ann", "board", WebSignature.ES256);
        byte[] policy = """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "rules": [{"name": "few", "keys": {"tags": ["few"]}, "operations": ["sign"], "total": 2}],
                 "administration": {"approvals": [{"group": "board", "count": 1}]}}
                """.getBytes(StandardCharsets.UTF_8);
        Runnable apply = () -> site.admin.governance().applyPolicy(site.so, policy);
        ann.vote(String.valueOf(assertThrows(HsmException.class, apply::run).request()), Verdict.APPROVE);
        apply.run();
    }

    @Test
    void callers_that_encrypt_with_a_missing_key_at_once_create_one_key_which_is_derived_if_they_have_a_context() {
        Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> transit("encrypt/new", FOR_A).text("data/ciphertext"), task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(call -> transit("decrypt/new", "{'ciphertext':'%s','context':'YQ=='}", call.join())
                        .expect(200));
        assertEquals(List.of("new active"), owner.versions("new"));
        assertEquals("context", all.get("keys/new").text("derivation"));

        transit("encrypt/small", "{'type':'aes128-gcm96','batch_input':[{'plaintext':''}]}")
                .expect(200);
        assertEquals("aes:128", all.get("keys/small").text("type"));
        assertFalse(all.get("keys/small").json().has("derivation"));
        transit("encrypt/small", "{'plaintext':'','key_version':2}").refused(400, "no version 2");
        transit("encrypt/small", "{'plaintext':'','padding_scheme':'pkcs1v15'}").refused(400, "only RSA");
    }

    @Test
    void encrypt_creates_no_key_without_the_right_in_the_place_of_a_hidden_one_or_under_a_policy() {
        site.client("user", "*", Right.ENCRYPT)
                .post("/v1/transit/encrypt/new", FOR_A)
                .refused(400, "no key");
        site.client("other", "x*", Right.values())
                .post("/v1/transit/encrypt/new", FOR_A)
                .refused(400, "no key");
        transit("keys/old", "").expect(200);
        owner.move("old", Transition.RETIRE, Transition.ARCHIVE);
        transit("encrypt/old", FOR_A).refused(400, "the archive");
        assertEquals(List.of("old archived"), owner.versions("old"));
        govern();
        transit("encrypt/new", FOR_A).refused(400, "under a policy");
        assertEquals(0, owner.count("new"));
    }

    @Test
    void an_ordinary_key_in_the_place_of_a_derived_one_does_not_ignore_the_context() {
        String before = transit("encrypt/tenants", FOR_A).text("data/ciphertext");
        owner.rawKey("tenants", 2);
        transit("encrypt/tenants", FOR_A).refused(400, "would ignore the context");
        transit("decrypt/tenants", "{'ciphertext':'%s','context':'YQ=='}", before)
                .expect(200);
    }

    @Test
    void no_program_frees_a_derived_key_or_a_copy_from_its_restriction() {
        transit("encrypt/tenants", FOR_A).expect(200);
        long key = owner.version("tenants").handle();
        for (Template.Builder change : List.of(
                Template.builder().put(Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms()),
                Template.builder().put(Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms(Ckm.CKM_HKDF_DERIVE)),
                Template.builder().put(Cka.CKA_EXTRACTABLE, true),
                Template.builder().put(Cka.CKA_SENSITIVE, false))) {
            Site.assertFault(
                    Fault.ATTRIBUTE_READ_ONLY,
                    () -> site.runtime.objects().change(owner.session(), key, change.build()));
            Site.assertFault(
                    Fault.ATTRIBUTE_READ_ONLY, () -> site.runtime.objects().copy(owner.session(), key, change.build()));
        }
        owner.copy("tenants", "copy");
        HsmException refusal = assertThrows(
                HsmException.class,
                () -> site.runtime
                        .crypto()
                        .encryptInit(
                                owner.session(),
                                MechanismCall.of(Ckm.CKM_AES_ECB),
                                owner.version("copy").handle()));
        assertTrue(refusal.toString().contains("this key is derived"), refusal::toString);
    }

    @Test
    void the_minimum_can_be_lowered_after_the_only_version_above_it_is_gone() {
        String ciphertext = transit("encrypt/data", "{'plaintext':''}").text("data/ciphertext");
        transit("keys/data/rotate", "").expect(200);
        transit("keys/data/config", "{'min_decryption_version':2,'auto_rotate_period':'2h'}")
                .expect(200);
        Web.Answer shown = all.get("keys/data");
        assertEquals(
                List.of("true", "7200"), List.of(shown.text("versions/0/disabled"), shown.text("autoRotateSeconds")));
        assertFalse(shown.json().at("/versions/1").has("disabled"));

        owner.destroy("data@2");
        assertEquals("2", all.get("/v1/transit/keys/data").text("data/min_decryption_version"));
        transit("keys/data/config", "{'min_decryption_version':1}").expect(200);
        transit("decrypt/data", "{'ciphertext':'%s'}", ciphertext).expect(200);
    }

    @Test
    void under_a_policy_a_client_cannot_import_a_version_even_if_the_newest_is_gone() throws Exception {
        transit("keys/data", "").expect(200);
        owner.apply(NamedChange.rotate("data"));
        owner.destroy("data@2");
        govern();
        transit("keys/data/import", "{'ciphertext':'%s'}", TransitImportTest.wrapped(all, new byte[32]))
                .refused(403, "cannot import a new version");
    }
}
