// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.ferrohsm.cli.LineTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.sandbox.Wasm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code apply --export} writes files that describe the token as it is. */
@Tag("slow")
class ExportTest extends KmipFixture {
    private static final String EXPORT = "apply --export @/out" + SO;

    @Test
    void the_files_have_every_kind_of_item_and_no_secret_and_applying_them_changes_nothing() throws Exception {
        selfSigned("db");
        byte[] module = Wasm.deciding("i32.const 1");
        Files.write(folder.resolve("it.wasm"), module);
        edit(
                "policy.json",
                "\"operations\": [\"sign\"],",
                "\"operations\": [\"sign\"], \"module\": {\"sha256\": \"" + Wasm.sha256(module) + "\"},");
        edit("ferrohsm.json", "\"policy.json\",", "\"policy.json\", \"modules\": [\"it.wasm\"],");
        edit(
                "ferrohsm.json",
                "\"subject\": \"repo:acme/app\"",
                "\"subject\": \"repo:*\", \"claims\": {\"ref\": [\"a\", \"b=c\"]}, \"ca\": \"db.crt\"");
        edit(
                "ferrohsm.json",
                "\"clients\": {",
                "\"clients\": {\"db1\": {\"owners\": [\"dba\"], \"allow\": [\"kmip\", \"create\", \"fetch\"], \"keys\": [\"db1/*\"], \"kmip\": [\"db.crt\"]},");
        Base64.Encoder base64 = Base64.getEncoder();
        Files.writeString(
                folder.resolve("passkey"),
                "ferrohsm-passkey 1 https://hsm.example device\n" + base64.encodeToString(new byte[16]) + "\n"
                        + base64.encodeToString(WebSignature.ES256
                                .generate(new Engines())
                                .getPublic()
                                .getEncoded()) + "\n");
        edit(
                "ferrohsm.json",
                "{\"bob\": \"bob.key.pub\"}",
                "{\"bob\": \"bob.key.pub\", \"phone\": \"passkey\"}, \"allow\": [\"suspend\"]");
        setUp();
        register(credential("db.crt"), "master");
        operator.makesKey("ed25519", "by-hand");

        assertContains(exits(0, EXPORT).out(), "they are a KMIP client's or need `key repair`: 1");

        JsonNode again =
                exits(0, "apply @/out/ferrohsm.json --prune --json" + SO).json();
        assertEquals("unchanged", again.findValue("status").asText());
        assertEquals(List.of(), texts(again.findValue("notes")));
        String file = Files.readString(folder.resolve("out/ferrohsm.json"));
        assertContains(file, "\"by-hand\"");
        assertFalse(file.contains("SECRET"));
        assertArrayEquals(
                Files.readAllBytes(folder.resolve("policy.json")),
                Files.readAllBytes(folder.resolve("out/policy.json")));

        edit("out/ferrohsm.json", "\"slack\"", "\"teams\"");
        assertContains(exits(2, "apply @/out/ferrohsm.json" + SO).err(), "the webhook team needs a \"url\"");
        assertContains(exits(2, EXPORT).err(), "already exists, and differs");
        exits(0, EXPORT + " --replace");
        assertEquals(file, Files.readString(folder.resolve("out/ferrohsm.json")));
    }

    @Test
    void it_says_what_no_file_can_declare_and_gives_each_token_a_folder() throws IOException {
        setUp();
        String enrol = "approver enroll ann-2 --person ann --group release --public @/cy.key.pub" + SO;
        exits(17, enrol);
        approve();
        exits(0, enrol);
        operator.hasToken("../other");

        assertContains(exits(0, EXPORT).out(), "ann is left out, because their keys differ");

        assertTrue(Files.exists(folder.resolve("out/acme/people/bob.pub")));
        assertEquals(
                List.of("unchanged", "unchanged"),
                exits(0, "apply @/out/ferrohsm.json --json" + SO).json().findValuesAsText("status"));
    }
}
