// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Page;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.service.KeyImport;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.family.Families;
import org.ferrohsm.rest.tls.Pem;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a name means, when a user and a client of the service take turns with one key. */
class NamedKeysTest extends SiteTest {
    private KeyOwner owner;
    private KeyPair ca;

    @BeforeAll
    void login() throws GeneralSecurityException {
        owner = new KeyOwner(site, site.user("owner"));
        ca = KeyPairGenerator.getInstance("EC").generateKeyPair();
    }

    private String encrypt(String name) {
        return all.post("keys/" + name + "/encrypt", "{'plaintext':'aGk='}").text("ciphertext");
    }

    private void assertOpens(String name, String ciphertext) {
        assertEquals(
                "aGk=",
                all.post("keys/" + name + "/decrypt", "{'ciphertext':'%s'}", ciphertext)
                        .text("plaintext"));
    }

    private void addVersion(String name) {
        all.post("/v1/transit/keys/" + name + "/rotate", "").expect(200);
    }

    private void certify(String label, String subject) throws Exception {
        owner.apply(NamedChange.certify(
                Target.named(label), List.of(owner.certificate(label, subject, "CN=ca", ca.getPrivate()))));
    }

    @Test
    void a_key_that_is_created_while_another_is_archived_takes_the_next_number() {
        all.create("ledger", "aes:256");
        String old = encrypt("ledger");
        owner.move("ledger", Transition.RETIRE, Transition.ARCHIVE);
        all.create("ledger", "aes:256");
        String recent = encrypt("ledger");
        owner.move("ledger", Transition.RECALL);

        assertEquals(List.of("ledger@1 retired", "ledger active"), owner.versions("ledger"));
        assertOpens("ledger", old);
        assertOpens("ledger", recent);
    }

    @Test
    void the_numbers_of_destroyed_versions_are_kept_until_the_last_version_goes() {
        all.create("counted", "aes:256");
        Stream.of(2, 3, 4).forEach(number -> addVersion("counted"));
        Stream.of("counted", "counted@3", "counted@2").forEach(owner::destroy);
        all.post("keys/counted/encrypt", "{'plaintext':''}").refused(409, "no older one takes its place");
        all.json("PATCH", "keys/counted", "{'label':'recounted'}").expect(204);

        owner.apply(KeyOwner.aes("recounted", Template.builder().put(Cka.CKA_ID, "mine")));
        assertTrue(encrypt("recounted").startsWith("fhsm:v5:"));

        Stream.of("recounted", "recounted@1").forEach(owner::destroy);
        all.create("recounted", "aes:256");
        assertTrue(encrypt("recounted").startsWith("fhsm:v1:"));
    }

    @Test
    void versions_under_one_label_work_and_none_takes_the_place_of_the_newest() {
        owner.rawKey("shared", 1);
        String old = encrypt("shared");
        owner.rawKey("shared", 2);
        owner.rawKey("shared", 3);
        assertTrue(encrypt("shared").startsWith("fhsm:v3:"));
        assertTrue(owner.read("shared").clashes().get(0).contains("key repair shared"));

        assertEquals(
                "destroy version 3 of 3 of shared; relabel versions 1 and 2 of 3 of shared as \"shared@N\"",
                owner.destroy("shared@3"));
        assertEquals(0, owner.count("shared"));
        assertEquals(List.of(), owner.read("shared").clashes());
        assertOpens("shared", old);
    }

    @Test
    void repair_keeps_both_keys_with_one_number_and_a_rotation_goes_on_from_there() {
        owner.rawKey("twice", 1);
        String first = encrypt("twice");
        owner.move("twice", Transition.SUSPEND, Transition.TRASH);
        owner.rawKey("twice", 1);
        String second = encrypt("twice");
        owner.move("twice", Transition.RESTORE);
        assertOpens("twice", second);
        all.post("keys/twice/decrypt", "{'ciphertext':'%s'}", first).refused(422, "suspended");
        owner.move("twice@1", Transition.RESUME);
        owner.rawKey("twice", 1);

        owner.apply(NamedChange.repair("twice"));
        owner.apply(NamedChange.rotate("twice"));
        assertEquals(
                List.of("twice@1 retired", "twice@1-2 retired", "twice@1-3 retired", "twice active"),
                owner.versions("twice"));
        assertOpens("twice", first);
        assertOpens("twice", second);
        assertTrue(encrypt("twice").startsWith("fhsm:v2:"));
    }

    @Test
    void resuming_a_name_leaves_a_version_that_was_suspended_before() {
        all.create("stopped", "ed25519");
        addVersion("stopped");
        addVersion("stopped");
        owner.move("stopped@1", Transition.SUSPEND);
        assertEquals("suspend versions 2 and 3 of 3 of stopped", owner.move("stopped", Transition.SUSPEND));
        owner.move("stopped", Transition.RESUME);
        assertEquals(List.of("stopped@1 suspended", "stopped@2 active", "stopped active"), owner.versions("stopped"));
        Site.assertFault(Fault.ACTION_PROHIBITED, () -> owner.move("stopped", Transition.RESUME));
    }

    @Test
    void a_version_goes_and_comes_back_with_its_public_key_and_its_one_certificate() throws Exception {
        all.create("whole", "ec:P-256");
        addVersion("whole");
        certify("whole", "CN=old");
        certify("whole", "CN=renewed");
        String chain = all.get("keys/whole/certificate").body();
        addVersion("whole");
        assertEquals(3, owner.count("whole@2"));

        owner.move("whole@2", Transition.RETIRE, Transition.ARCHIVE, Transition.TRASH);
        assertEquals(0, owner.count("whole@2"));
        owner.move("whole@2", Transition.RESTORE);
        assertEquals(chain, all.get("keys/whole/certificate?version=2").body());

        String effects = "destroy version 2 of 3 of whole, with its public key and certificate";
        assertEquals(effects, all.destroy("keys/whole?version=2").expect(204).header("FerroHSM-Effects"));
        assertEquals(effects, all.get("audit/records?operation=OBJECT_DESTROY").text("items/0/details/change"));
        assertEquals(0, owner.count("whole@2"));
    }

    @Test
    void destroying_a_ca_leaves_its_certificate_in_the_chains_of_other_keys() throws Exception {
        try (SecretBytes pkcs8 = SecretBytes.adopt(ca.getPrivate().getEncoded())) {
            KeyImport.Halves halves =
                    KeyImport.halves(Families.table(new Engines()), pkcs8, Template.EMPTY, Template.EMPTY);
            owner.apply(NamedChange.create("issuing", halves.privateKey(), Optional.of(halves.publicKey())));
        }
        byte[] root = KeyOwner.certificate(ca.getPublic().getEncoded(), "CN=root", "CN=root", ca.getPrivate());
        owner.apply(NamedChange.certify(Target.named("issuing"), List.of(root)));
        all.create("issued", "ec:P-256");
        owner.apply(NamedChange.certify(
                Target.named("issued"),
                List.of(root, owner.certificate("issued", "CN=leaf", "CN=root", ca.getPrivate()))));
        String chain = all.get("keys/issued/certificate").body();

        owner.destroy("issuing");
        assertEquals(0, owner.count("issuing"));
        assertTrue(chain.endsWith(Pem.write("CERTIFICATE", root)));
        assertEquals(chain, all.get("keys/issued/certificate").body());
    }

    @Test
    void a_client_cannot_lengthen_the_chain_of_another_key() throws Exception {
        all.create("short", "ec:P-256");
        all.create("long", "ec:P-256");
        certify("short", "CN=short");
        String before = all.get("keys/short/certificate").body();
        KeyPair other = KeyPairGenerator.getInstance("EC").generateKeyPair();
        all.send(
                        "PUT",
                        "keys/long/certificate",
                        Pem.write("CERTIFICATE", owner.certificate("long", "CN=long", "CN=ca", ca.getPrivate()))
                                + Pem.write(
                                        "CERTIFICATE",
                                        KeyOwner.certificate(
                                                ca.getPublic().getEncoded(), "CN=ca", "CN=other", other.getPrivate())))
                .expect(204);
        assertEquals(before, all.get("keys/short/certificate").body());
    }

    @Test
    void only_a_user_who_is_shown_the_copy_can_retire_a_key_that_has_one() throws Exception {
        all.create("original", "ec:P-256");
        certify("original", "CN=original");
        owner.copy("original", "spare");
        String signature = all.post("keys/spare/sign", "{'data':''}").text("signature");
        assertEquals(
                "true",
                all.post("keys/spare/verify", "{'data':'','signature':'%s'}", signature)
                        .text("valid"));

        addVersion("spare");
        all.post("/v1/transit/keys/spare/config", "{'min_encryption_version':2}")
                .refused(403, "original");
        all.post("keys/original/rotate", "").refused(403, "spare@1");
        assertEquals(List.of("original active"), owner.versions("original"));
        assertTrue(owner.apply(NamedChange.rotate("spare")).contains("retire the copy \"original\""));

        assertEquals("destroy version 1 of 3 of spare", owner.destroy("spare@1"));
        assertEquals(3, owner.count("original"));
    }

    @Test
    void a_private_key_verifies_without_its_public_key_until_it_is_suspended() {
        all.create("half", "rsa:2048");
        String body = "{'data':'','signature':'"
                + all.post("keys/half/sign", "{'data':''}").text("signature") + "'}";
        owner.apply(NamedChange.destroy(
                Target.object(owner.version("half").publicKey().orElseThrow().id())));
        assertEquals("true", all.post("keys/half/verify", body).text("valid"));
        owner.move("half", Transition.SUSPEND);
        all.post("keys/half/verify", body).refused(422, "suspended");
    }

    @Test
    void deleting_a_key_destroys_no_version_if_one_cannot_be_destroyed() {
        all.create("stubborn", "aes:256");
        owner.apply(KeyOwner.aes("stubborn", Template.builder().put(Cka.CKA_DESTROYABLE, false)));
        all.post("/v1/transit/keys/stubborn/config", "{'deletion_allowed':true}")
                .expect(200);
        all.send("DELETE", "/v1/transit/keys/stubborn", "").refused(403, "CKA_DESTROYABLE");
        assertEquals(List.of("stubborn@1 active", "stubborn active"), owner.versions("stubborn"));
    }

    @Test
    void a_change_is_refused_if_its_effects_are_no_longer_those_that_were_shown() {
        all.create("asked", "aes:256");
        NamedChange destroy = NamedChange.destroy(Target.named("asked"));
        Plan shown = owner.named().plan(owner.session().handle(), destroy);
        addVersion("asked");
        Site.assertFault(
                Fault.OPERATION_ACTIVE,
                () -> owner.named().apply(owner.session().handle(), destroy, shown.digest()));
        assertEquals(2, owner.versions("asked").size());
    }

    @Test
    void a_repeated_import_finds_its_key_in_the_archive_and_is_refused_with_other_uses_or_in_the_trash() {
        Function<Boolean, NamedChange> importing = signs -> NamedChange.create(
                "imported",
                Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                        .put(Cka.CKA_VALUE, new byte[32])
                        .put(Cka.CKA_SIGN, signs)
                        .build(),
                Optional.empty());
        owner.apply(importing.apply(false));
        owner.apply(NamedChange.rotate("imported"));
        owner.move("imported@1", Transition.ARCHIVE);

        assertTrue(owner.apply(importing.apply(false)).endsWith("it is archived"));
        Site.assertFault(Fault.TEMPLATE_INCONSISTENT, () -> owner.apply(importing.apply(true)));
        owner.move("imported@1", Transition.TRASH);
        Site.assertFault(Fault.ACTION_PROHIBITED, () -> owner.apply(importing.apply(false)));
        assertEquals(List.of("imported@1 trashed", "imported active"), owner.versions("imported"));
    }

    @Test
    void a_name_cannot_be_the_label_of_another_keys_version() {
        all.create("family", "aes:256");
        addVersion("family");
        Site.assertFault(Fault.OPERATION_ACTIVE, () -> owner.apply(KeyOwner.aes("family@1", Template.builder())));
        assertEquals(1, owner.count("family@1"));
    }

    @Test
    void simultaneous_rotations_through_vaults_api_each_add_a_version() {
        all.create("crowded", "aes:256");
        Stream.generate(() -> CompletableFuture.runAsync(() -> addVersion("crowded"), task -> new Thread(task).start()))
                .limit(12)
                .toList()
                .forEach(CompletableFuture::join);
        assertTrue(encrypt("crowded").startsWith("fhsm:v13:"));
        assertEquals(1, owner.count("crowded"));
    }

    @Test
    void a_key_that_an_older_version_wrapped_is_unwrapped_by_that_version() {
        site.aesKey(owner.session(), "carrier", Cka.CKA_WRAP, Cka.CKA_UNWRAP);
        site.aesKey(owner.session(), "load", Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_EXTRACTABLE);
        String ciphertext = encrypt("load");
        String wrapped = all.post("keys/carrier/wrap", "{'key':'load'}").text("wrapped");
        owner.apply(NamedChange.rotate("carrier"));
        all.post("keys/carrier/unwrap", "{'wrapped':'%s','label':'back','type':'aes','version':1}", wrapped)
                .expect(204);
        assertOpens("back", ciphertext);
    }

    @Test
    void a_key_whose_versions_fill_several_pages_is_listed_once() {
        IntStream.rangeClosed(1, 300).forEach(number -> owner.rawKey("paged", number));
        owner.apply(NamedChange.repair("paged"));
        List<Integer> listed = new ArrayList<>();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = owner.named().list(owner.session().handle(), from.get());
            page.keys().stream()
                    .filter(key -> key.name().equals("paged"))
                    .forEach(key -> listed.add(key.versions().size()));
            from = page.next();
        }
        assertEquals(List.of(300), listed);
    }

    @Test
    void a_minimum_version_is_refused_while_a_suspended_version_could_come_back_below_it() {
        String key = "/v1/transit/keys/minimum";
        all.create("minimum", "aes:256");
        addVersion("minimum");
        owner.move("minimum@1", Transition.SUSPEND);
        all.post(key + "/config", "{'min_encryption_version':2}").refused(403, "version 1 is suspended");
        owner.move("minimum@1", Transition.COMPROMISE);
        all.post(key + "/config", "{'min_encryption_version':2}").expect(200);
        all.post(key + "/config", "{'min_encryption_version':0,'deletion_allowed':true}")
                .expect(200);
        assertEquals("2", all.get(key).text("data/min_encryption_version"));
    }

    @Test
    void a_pair_whose_label_is_not_text_is_listed() {
        all.create("latin", "ec:P-256");
        NamedKeyOperations.Version pair = owner.version("latin");
        Template label = Template.builder()
                .put(Cka.CKA_LABEL, new byte[] {'s', (byte) 0xfc, 'd'})
                .build();
        Stream.of(pair.handle(), pair.publicKey().orElseThrow().handle())
                .forEach(half -> site.runtime.objects().change(owner.session(), half, label));
        List<UUID> listed = new ArrayList<>();
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            Page page = owner.named().list(owner.session().handle(), from.get());
            page.keys().forEach(key -> key.versions().forEach(version -> listed.add(version.id())));
            from = page.next();
        }
        assertEquals(1, Collections.frequency(listed, pair.id()));
    }

    @Test
    void purging_a_name_again_leaves_an_older_version_in_the_trash() {
        all.create("purged", "aes:256");
        owner.apply(NamedChange.rotate("purged"));
        owner.move("purged@1", Transition.TRASH);
        owner.move("purged", Transition.RETIRE, Transition.TRASH, Transition.PURGE);
        Site.assertFault(Fault.KEY_HANDLE_INVALID, () -> owner.move("purged", Transition.PURGE));
        assertEquals(List.of("purged@1 trashed"), owner.versions("purged"));
    }
}
