// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.ferrohsm.cli.LineTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.UUID;
import org.ferrohsm.core.admin.KmipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ApplyKmipTest extends KmipFixture {
    @BeforeEach
    void declareClient() throws IOException {
        selfSigned("old");
        selfSigned("new");
        edit("ferrohsm.json", "\"clients\": {", """
                "clients": {"db1": {"owners": ["dba"], "allow": ["kmip", "create", "fetch"], "keys": ["db1/*"], "kmip": ["old.crt"]},
                """);
    }

    @Test
    void every_node_gets_the_file_and_certificates_overlap_until_one_is_pruned() throws IOException {
        setUp();
        String old = credential("old.crt");
        UUID key = register(old, "master");
        Files.move(clients(), folder.resolve("first-node"));
        assertEquals("unchanged", applies(0, "").get("status").asText());
        assertEquals(old, credential("old.crt"));

        edit("ferrohsm.json", "\"old.crt\"", "\"old.crt\", \"new.crt\"");
        assertContains(
                change("").toString(), "+ credential db1/sha256:" + KmipFile.fingerprint(certificate("new.crt")));
        assertArrayEquals(VALUE, fetch(old, key));
        edit("ferrohsm.json", "\"old.crt\", ", "");
        change(" --prune");
        assertRefused(old, key);
        assertArrayEquals(VALUE, fetch(credential("new.crt"), key));
    }

    @Test
    void a_revoked_certificate_does_not_come_back_and_one_enrolled_by_hand_is_left_alone() throws IOException {
        setUp();
        String old = credential("old.crt");
        UUID key = register(old, "master");
        exits(
                0,
                "client revoke db1 "
                        + call(admin -> admin.service().identify(old))
                                .credential()
                                .id() + SO);
        assertContains(applies(0, "").get("notes").toString(), "was removed or revoked");
        assertRefused(credential("old.crt"), key);

        String enrol = "client kmip db1 --out @/db1 --pin-certificate @/old.crt" + SO;
        exits(17, enrol);
        approve();
        exits(0, enrol);
        assertEquals("unchanged", applies(0, " --prune").get("status").asText());
        assertArrayEquals(VALUE, fetch(credential("old.crt"), key));
    }

    @Test
    void an_approved_change_takes_no_certificate_that_another_client_has_got_since() throws IOException {
        edit("policy.json", "\"ferrohsm-policy\": 3", "\"ferrohsm-policy\": 2");

        setUp();
        edit("ferrohsm.json", "\"clients\": {", """
                "clients": {"lab": {"owners": ["dba"], "allow": ["kmip"], "keys": ["lab/*"], "kmip": ["new.crt"]},
                """);
        String first = applies(17, "").get("request").asText();
        approve();
        String enrol = "client kmip db1 --out @/db1 --pin-certificate @/new.crt" + SO;
        exits(17, enrol);
        approve();
        exits(0, enrol);
        String enrolled = credential("new.crt");
        exits(
                0,
                "client revoke db1 "
                        + call(admin -> admin.service().identify(enrolled))
                                .credential()
                                .id() + SO);

        String second = applies(17, "").get("request").asText();

        assertNotEquals(first, second);
        approve();
        assertEquals("applied", applies(0, "").get("status").asText());
    }

    @Test
    void a_file_that_is_no_certificate_and_a_missing_right_are_refused() throws IOException {
        edit("ferrohsm.json", "old.crt", "old.key");
        assertContains(Voter.watching(operator, APPLY, remark -> {}).err(), "old.key is not a certificate");
        edit("ferrohsm.json", "\"kmip\", \"create\", \"fetch\"", "\"create\"");
        assertContains(Voter.watching(operator, APPLY, remark -> {}).err(), "needs the right \"kmip\"");
    }

    @Test
    void approvers_read_what_a_client_inherits_when_it_gets_the_right_to_fetch() throws IOException {
        setUp();
        edit("ferrohsm.json", "\"create\", \"fetch\"", "\"create\"");
        change("");

        edit("ferrohsm.json", "\"kmip\", \"create\"]", "\"kmip\", \"create\", \"fetch\"]");

        assertContains(
                change("").toString(), "+ client db1: it can fetch the keys of any earlier client with this name");
    }
}
