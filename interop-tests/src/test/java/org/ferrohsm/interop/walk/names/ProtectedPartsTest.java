// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.names;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.keys.Authority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The CKA_ID, the public key and the certificate of a protected key, which one user must not turn against its name. */
@Tag("slow")
class ProtectedPartsTest extends NameCases {
    @Test
    void a_protected_key_and_its_parts_keep_their_id_and_so_their_number() {
        found(BY_TAG);
        approved("key rotate release");
        company.user.create(certificate("release", id(key("release"))).build());
        for (Stored object : Stored.all(company.user)) {
            if (object.label().startsWith("release")) {
                assertRefused("keeps its CKA_ID", () -> setId(object, 9));
            }
        }
        generate("other", 8);
        setId(key("other"), 9);
    }

    @Test
    void an_administration_that_decides_on_attributes_gives_the_key_another_id_and_its_parts_can_follow() {
        found(BY_LABEL_TOO);
        long certificate =
                company.user.create(certificate("release", id(key("release"))).build());
        Stored part = labelled("release").stream()
                .filter(each -> each.handle() == certificate)
                .findFirst()
                .orElseThrow();
        assertRefused("keeps its CKA_ID", () -> setId(part, 9));
        company.approved(() -> Answer.of(() -> {
                    setId(key("release"), 9);
                    return "";
                }))
                .succeeded();
        setId(part, 9);
    }

    @Test
    void a_program_gives_a_new_protected_key_its_first_id() {
        found(BY_LABEL_TOO
                .replace("[\"destroy\"]", "[\"sign\"]")
                .replace("\"certificate\"", "\"attributes\", \"certificate\""));
        Template unnamed = stored("future").build();
        Company.generatePair(company.user, unnamed, unnamed);
        labelled("future").forEach(half -> setId(half, 9));
        assertEquals("09", key("future").id());
    }

    @Test
    void a_certificate_that_a_rule_keeps_is_not_hidden_by_one_with_another_label() throws Exception {
        found(BY_LABEL_TOO);
        byte[] id = id(key("release"));
        assertRefused(
                "could never be removed",
                () -> company.user.create(certificate("release", id)
                        .put(Cka.CKA_DESTROYABLE, false)
                        .build()));
        company.user.create(certificate("release", id).build());
        Certificate first = company.keyStore().getCertificate("release");
        for (String label : List.of("", "other")) {
            assertRefused(
                    "already has a certificate",
                    () -> company.user.create(certificate(label, id).build()));
        }
        assertEquals(first, company.keyStore().getCertificate("release"));
        Path renewed = node.write(
                "chain.pem",
                Authority.pem(Authority.chain(key("release").parsed(), 0)).getBytes(UTF_8));
        approved("cert import {}", renewed);
        assertFalse(first.equals(company.keyStore().getCertificate("release")));
    }

    @Test
    void a_rotation_leaves_no_part_of_the_old_key_under_the_name() {
        found(BY_TAG);
        Stored first = key("release");
        company.user.create(certificate("release", new byte[] {9}).build());
        company.user.create(
                certificate("release", id(first)).put(Cka.CKA_MODIFIABLE, false).build());
        approved("key rotate release");
        assertEquals(Set.of(key("release").publicKey()), publicKeys("release"));
        assertEquals(Set.of(first.publicKey()), publicKeys("release@1"));
        assertEquals(4, labelled("release@1").size());
    }

    @Test
    void a_new_key_finds_no_part_of_a_destroyed_one_under_its_name() {
        found(BY_TAG);
        company.user.destroy(key("release").handle());
        approved(GENERATE, "release");
        assertEquals(Set.of(key("release").publicKey()), publicKeys("release"));
        assertTrue(company.export("key", "release").isPresent());
    }

    @Test
    void the_doctor_names_an_id_that_too_many_older_keys_share() {
        found(UNPROTECTED);
        IntStream.range(0, 16).forEach(each -> generate("early" + each, 2));
        generate("late", 2);
        approved("key tag late --tags release");
        migrateTo(BY_TAG);
        assertSays(15, "too many older keys have the CKA_ID of \"late\"", doctor());
        setId(key("early0"), 3);
        assertSays(15, "\"early1\" has the CKA_ID of another key", doctor());
        assertRefused("CKA_ID 02 belongs to another key", () -> generate("other", 2));
    }

    @Test
    void the_log_tells_a_session_key_from_the_stored_key_with_its_label() {
        found(BY_TAG);
        Template named = Template.builder().put(Cka.CKA_LABEL, "release").build();
        company.user.signInit(MechanismCall.of(Ckm.CKM_ECDSA_SHA256), Company.generatePair(company.user, named, named));
        company.user.sign(new byte[1]);
        String log = node.run("audit show --key release").text();
        assertTrue(
                log.matches(
                        "(?s).*generated release\n.*signed with release \\(object .{8}, which the log does not show as stored.*"),
                log);
    }

    private Template.Builder certificate(String label, byte[] id) {
        return Moves.certificate(
                stored(label).put(Cka.CKA_ID, id), key("release").parsed())
                .toBuilder();
    }

    private static Template.Builder stored(String label) {
        return Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label);
    }

    private static byte[] id(Stored object) {
        return HexFormat.of().parseHex(object.id());
    }

    private void setId(Stored object, int id) {
        company.user.change(
                object.handle(),
                Template.builder().put(Cka.CKA_ID, new byte[] {(byte) id}).build());
    }

    private List<Stored> labelled(String label) {
        return Stored.all(company.user).stream()
                .filter(object -> object.label().equals(label))
                .toList();
    }

    private Set<String> publicKeys(String label) {
        return labelled(label).stream().map(Stored::publicKey).collect(Collectors.toSet());
    }
}
