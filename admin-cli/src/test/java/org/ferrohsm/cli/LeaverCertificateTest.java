// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.ferrohsm.cli.LineTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The owner of a KMIP client leaves, and may have its certificate's private key. */
@Tag("slow")
class LeaverCertificateTest extends KmipFixture {
    @Test
    void a_leavers_certificate_ends_and_no_older_file_brings_them_back() throws IOException {
        selfSigned("db");
        edit("ferrohsm.json", "\"clients\": {", """
                "clients": {"db1": {"owners": ["cy"], "allow": ["kmip", "create", "fetch"], "keys": ["db1/*"], "kmip": ["db.crt"]},
                """);
        edit(
                "ferrohsm.json",
                "\"people\": {",
                "\"people\": {\"cy\": {\"allow\": [\"audit\"], \"keys\": {\"cy\": \"cy.key.pub\"}},");
        setUp();
        String credential = credential("db.crt");
        UUID key = register(credential, "master");
        String remove = "person remove cy --successor dba" + SO;

        assertContains(exits(17, remove).out(), "the KMIP certificates of db1 end with this change");
        approve();
        exits(0, remove);

        assertRefused(credential, key);
        assertEquals(
                List.of("ci"),
                exits(0, "client list --credentials --json").json().findValuesAsText("client"));
        exits(0, "apply --export @/fresh" + SO);
        exits(0, "apply @/fresh/ferrohsm.json" + SO);
        JsonNode old = applies(0, "");
        assertEquals("unchanged", old.get("status").asText());
        assertContains(old.get("notes").toString(), "its owner cy in the file has left");
        edit("ferrohsm.json", "\"owners\": [\"cy\"]", "\"owners\": [\"dba\"]");
        assertContains(applies(0, "").get("notes").toString(), "The credential db1/sha256:");
        assertContains(applies(17, " --again").get("difference").toString(), "+ approver cy");
    }
}
