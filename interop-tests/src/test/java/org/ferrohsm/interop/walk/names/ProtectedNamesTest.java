// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.util.List;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;
import org.ferrohsm.interop.walk.keys.Authority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a quorum guards besides its key, case by case. {@link NameInsiderTest} searches for the cases that are missing here. */
@Tag("slow")
class ProtectedNamesTest extends NameCases {
    @Test
    void a_name_without_a_key_needs_the_administration_and_passes_on_its_tags_and_numbers() {
        found(BY_TAG);
        approved("key rotate release");
        company.asUser("key destroy release").succeeded();
        company.asUser("key destroy release@1").succeeded();
        assertRefused("protects the name", () -> generate("release", 9));
        assertRefused(
                "protects the name",
                () -> certify(company.guest, "release@1", 9, Authority.newPair().getPublic()));
        assertSays(NEEDS_APPROVAL, "approval", company.asUser(GENERATE, "release"));
        assertSays(
                0,
                "add version 3 of release, generated with the policy tags release",
                approved(GENERATE + " --json", "release"));
        assertEquals(NEEDS_APPROVAL, sign("release").code());
    }

    @Test
    void a_label_that_a_rule_lists_is_protected_before_it_has_had_a_key() {
        found(BY_LABEL_TOO);
        assertRefused("protects the name", () -> generate("future", 9));
        assertEquals(NEEDS_APPROVAL, company.asUser(GENERATE, "future").code());
        assertSays(8, "remove it from the policy first", company.asUser("key unreserve future"));
        approved(GENERATE, "future");
    }

    @Test
    void a_program_creates_the_first_key_of_a_label_whose_use_needs_approval_but_no_second() {
        found(BY_LABEL_TOO.replace("[\"destroy\"]", "[\"sign\"]"));
        generate("future", 9);
        assertEquals(NEEDS_APPROVAL, sign("future").code());
        company.asUser("key destroy future").succeeded();
        assertRefused("protects the name", () -> generate("future", 8));
    }

    @Test
    void only_the_administration_frees_a_name_and_only_once_its_keys_are_gone() {
        found(BY_TAG);
        assertSays(8, "still has this name", company.asUser("key unreserve release"));
        company.asUser("key destroy release").succeeded();
        assertEquals(NEEDS_APPROVAL, company.asUser("key unreserve release").code());
        approved("key unreserve release");
        generate("release", 1);
        sign("release").succeeded();
        assertSays(3, "does not protect", company.asUser("key unreserve release"));
        node.run("audit verify").succeeded();
    }

    @Test
    void nothing_else_gets_the_labels_or_the_id_of_a_protected_key_even_after_it_is_gone() {
        found(BY_TAG);
        for (int gone = 0; gone < 2; gone++) {
            for (String label :
                    List.of("release", "release@1", "release@07", "release@1-2", "release ", "release\0x")) {
                assertRefused("protects the name", () -> generate(label, 9));
                assertRefused(
                        "protects the name",
                        () -> certify(
                                company.user, label, 9, Authority.newPair().getPublic()));
            }
            assertSays(8, "protects the name", company.asUser(GENERATE, "release@1"));
            assertRefused("CKA_ID 01 belongs to another key", () -> generate("other", 1));
            assertSays(8, "CKA_ID 01", company.asUser(GENERATE + " --id 01", "other"));
            company.asUser("key destroy release");
        }
    }

    @Test
    void a_key_takes_a_certificate_for_itself_and_one_that_a_rule_keeps_is_not_hidden_by_another() {
        found(BY_LABEL_TOO);
        PublicKey own = key("release").parsed();
        assertRefused(
                "not for its key",
                () -> certify(company.guest, "release", 1, Authority.newPair().getPublic()));
        certify(company.guest, "release", 1, own);
        assertRefused("already has a certificate", () -> certify(company.user, "release", 1, own));
        assertTrue(company.export("cert", "release").isPresent());
    }

    @Test
    void without_a_login_nothing_foreign_is_stored_beside_a_private_key() {
        found(BY_TAG);
        for (int id : List.of(1, 9)) {
            assertEquals(
                    Fault.USER_NOT_LOGGED_IN,
                    assertThrows(
                                    HsmException.class,
                                    () -> certify(
                                            company.guest,
                                            id == 1 ? "other" : "release",
                                            id,
                                            Authority.newPair().getPublic()))
                            .fault());
        }
        certify(company.guest, "release", 1, key("release").parsed());
        certify(company.guest, "other", 9, Authority.newPair().getPublic());
    }

    @Test
    void other_names_take_two_keys_and_java_replaces_them() throws Exception {
        found(BY_LABEL_TOO);
        for (String label : List.of("zone", "zone", "zone@1", "Release", "release@example.com")) {
            generate(label, 2);
        }
        company.asUser(GENERATE, "web").succeeded();
        setEntry("web").succeeded();
        company.asUser("key destroy web").succeeded();
        company.asUser(GENERATE, "web").succeeded();
        sign("web").succeeded();
    }

    @Test
    void java_replaces_a_protected_key_only_with_the_administration_and_the_new_one_has_its_tags() {
        found(BY_TAG);
        KeyPair pair = Authority.newPair();
        List<Certificate> chain = Authority.chain(pair.getPublic(), 0);
        assertFalse(setEntry("release", pair, chain).done());
        company.approved(() -> setEntry("release", pair, chain)).succeeded();
        assertEquals(pair.getPublic(), key("release").parsed());
        assertEquals(NEEDS_APPROVAL, sign("release").code());
    }

    @Test
    void an_unwrapped_key_has_the_restrictions_that_it_last_had_under_any_label() {
        found(BY_TAG);
        company.user.change(
                key("release").handle(),
                Template.builder()
                        .put(Cka.CKA_END_DATE, "20991231")
                        .put(Cka.CKA_EXTRACTABLE, false)
                        .build());
        for (int gone = 0; gone < 2; gone++) {
            Template read = company.user.read(unwrap(), PolicyTags.ATTRIBUTE, Cka.CKA_END_DATE, Cka.CKA_EXTRACTABLE);
            assertEquals(AttributeValue.of("release"), read.get(PolicyTags.ATTRIBUTE));
            assertEquals(AttributeValue.of("20991231"), read.get(Cka.CKA_END_DATE));
            assertEquals(AttributeValue.of(false), read.get(Cka.CKA_EXTRACTABLE));
            company.asUser("key destroy release");
        }
        assertEquals(
                AttributeValue.of(new byte[] {1}),
                company.user.read(unwrap(), Cka.CKA_ID).get(Cka.CKA_ID));
    }

    @Test
    void a_key_is_not_unwrapped_out_of_a_rule_for_its_label() {
        found(BY_LABEL_TOO);
        assertRefused("exempt it from a policy rule", this::unwrap);
    }

    @Test
    void an_imported_version_comes_back_with_its_number_and_id_and_replaces_nothing() {
        found(BY_TAG);
        Path file = node.write(
                "key.pem",
                Authority.pem("PRIVATE KEY", Authority.newPair().getPrivate().getEncoded())
                        .getBytes(UTF_8));
        approved("key import {} --label release --tags release", file);
        Stored second = key("release");
        approved("key rotate release");
        Stored third = key("release");
        company.asUser("key destroy release@2").succeeded();
        assertEquals(
                NEEDS_APPROVAL,
                company.asUser("key import {} --label release", file).code());
        approved("key import {} --label release", file);
        assertEquals(
                List.of(second.id(), second.publicKey()),
                List.of(key("release@2").id(), key("release@2").publicKey()));
        assertEquals(third.uid(), key("release").uid());
        assertEquals(
                AttributeValue.of("release"),
                company.user
                        .read(key("release@2").handle(), PolicyTags.ATTRIBUTE)
                        .get(PolicyTags.ATTRIBUTE));
    }

    @Test
    void a_name_stays_protected_through_a_rename_a_restore_and_the_erasing_of_its_token() throws IOException {
        found(BY_TAG);
        company.user.change(
                key("release").handle(),
                Template.builder().put(Cka.CKA_LABEL, "moved").build());
        assertEquals(NEEDS_APPROVAL, company.asUser(GENERATE, "release").code());
        node.asOfficer("token init --token acme --label acme --pin env:PIN").succeeded();
        node.run("backup create {}", node.file("backup")).succeeded();
        try (Node restored = new Node(folder.resolve("restored"), "sqlite:" + folder.resolve("restored/store.db"))) {
            restored.write(".config/ferrohsm/seal.key", Files.readAllBytes(node.file(".config/ferrohsm/seal.key")));
            restored.run("backup restore {}", node.file("backup")).succeeded();
            restored.start();
            for (String name : List.of("release", "moved")) {
                assertEquals(NEEDS_APPROVAL, restored.asUser(GENERATE, name).code());
            }
            restored.asUser(GENERATE, "other").succeeded();
        }
    }

    @Test
    void no_other_token_gets_the_label_of_one_that_protects_names() {
        found(
                BY_TAG,
                company ->
                        node.asOfficer("token init --label acme --pin env:PIN").succeeded());
        assertSays(15, "the token in slot 1 has the same label", doctor());
        node.asOfficer("token init --token slot:1 --label test --pin env:PIN").succeeded();
        for (String label : List.of("acme", "acme ")) {
            assertSays(8, "for the one in slot 0", node.asOfficer("token init --label {} --pin env:PIN", label));
            assertSays(
                    8,
                    "for the one in slot 0",
                    node.asOfficer("token init --token test --label {} --pin env:PIN", label));
        }
        node.asOfficer("token init --label test --pin env:PIN").succeeded();
    }

    @Test
    void what_was_planted_earlier_is_no_answer_and_the_doctor_says_how_to_remove_it() {
        found(UNPROTECTED, early -> {
            company = early;
            generate("release@1", 7);
            generate("release@5", 8);
            generate("namesake", 1);
            certify(early.user, "release", 9, Authority.newPair().getPublic());
        });
        migrateTo(BY_LABEL_TOO);
        for (String lookup :
                List.of("key export release@1", "key export release@1 --pin env:PIN", "cert export release")) {
            assertSays(8, "does not belong to the key \"release\"", node.run(lookup));
        }
        for (String finding : List.of(
                "key repair release@1", "key repair release@5", "key repair release`", "\"namesake\" has the CKA_ID")) {
            assertSays(15, finding, doctor());
        }
        String first = company.export("key", "release").orElseThrow();
        company.asUser("key repair release@5").succeeded();
        company.asUser("key repair release").succeeded();
        approved("key rotate release");
        assertEquals(first, company.export("key", "release@1").orElseThrow());
        assertFalse(doctor().text().contains("does not belong"), () -> doctor().text());
    }

    @Test
    void the_doctor_names_a_copy_and_a_current_version_that_lack_the_tags() {
        found(UNPROTECTED);
        company.asUser(GENERATE, "late").succeeded();
        company.user.copy(key("late").handle(), named("spare", 3));
        approved("key tag late --tags release");
        migrateTo(BY_TAG);
        assertSays(15, "\"spare\" is a copy of \"late\" without its tags", doctor());
        approved(GENERATE, "release");
        assertSays(15, "lacks tags that an earlier one had (release)", doctor());
    }

    private long unwrap() {
        return company.user.unwrap(
                Company.KWP,
                company.carrier,
                company.wrapped,
                Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC)
                        .put(Cka.CKA_EXTRACTABLE, true)
                        .build());
    }

    private Answer setEntry(String alias) {
        KeyPair pair = Authority.newPair();
        return setEntry(alias, pair, Authority.chain(pair.getPublic(), 0));
    }

    private Answer setEntry(String alias, KeyPair pair, List<Certificate> chain) {
        return Answer.of(() -> {
            KeyStore store = company.keyStore();
            store.setKeyEntry(alias, pair.getPrivate(), null, chain.toArray(Certificate[]::new));
            store.store(null, null);
            return store;
        });
    }
}
