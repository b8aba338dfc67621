// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command says of keys that OpenSSL made, and that {@code key generate} does not. */
class ImportedTypesTest extends CliTest {

    @TempDir
    static Path files;

    @BeforeAll
    static void makeKeys() throws IOException, InterruptedException {
        Script.run(files, """
                for name in ED448 X448; do openssl genpkey -algorithm $name -out $name.pem; done
                for name in brainpoolP256t1 secp192k1; do openssl ecparam -genkey -noout -name $name -out $name.pem; done
                openssl genrsa -out rsa.pem 2048
                openssl ecparam -genkey -noout -name wap-wsg-idm-ecid-wtls7 -out wtls.pem
                """);
    }

    @ParameterizedTest
    @CsvSource({"ED448, ed448, ''", "X448, CKK_EC_MONTGOMERY, x448", "brainpoolP256t1, ec, ec:brainpoolP256t1"})
    void a_key_is_named_by_its_curve(String name, String type, String variant) {
        operator.hasToken("work");

        JsonNode key = operator.succeeds("key", "import", file(name), "--pin", "env:PIN", "--json")
                .json();

        assertEquals(type, key.path("type").asText());
        assertEquals(variant, key.path("variant").asText());
    }

    @Test
    void an_import_says_what_the_key_cannot_do_before_it_advises_deleting_the_file() {
        operator.hasToken("work");

        String said = operator.succeeds("key", "import", file("rsa"), "--pin", "env:PIN")
                .out();

        int uses = said.indexOf("It can sign. It cannot decrypt or unwrap");
        assertTrue(
                uses >= 0 && uses < said.indexOf("--usage") && said.indexOf("--usage") < said.indexOf("delete it"),
                said);
    }

    @Test
    void an_import_advises_compat_only_for_what_compat_takes() {
        operator.hasToken("work");

        String weak = operator.runs("import", "pem", file("secp192k1"), "--pin", "env:PIN")
                .err();
        Operator.Outcome unknown = operator.runs("import", "pem", file("wtls"), "--pin", "env:PIN");

        assertTrue(weak.contains("the profile compat would take"), weak);
        assertTrue(unknown.code() != 0);
        assertFalse((unknown.out() + unknown.err()).contains("compat"), unknown.err());
    }

    @Test
    void the_report_of_an_import_has_the_uses_of_each_private_key() {
        operator.hasToken("work");

        JsonNode rows = operator.succeeds("import", "pem", file("rsa"), "--pin", "env:PIN", "--json")
                .json();

        assertEquals(
                List.of("[\"sign\"]", "[]"),
                rows.findValues("usage").stream().map(JsonNode::toString).toList());
    }

    @Test
    void a_strict_token_takes_no_twisted_curve() {
        operator.succeeds(
                "token", "init", "--label", "s", "--profile", "strict", "--so-pin", "env:SO_PIN", "--pin", "env:PIN");

        String refusal = operator.runs("key", "import", file("brainpoolP256t1"), "--pin", "env:PIN")
                .err();

        assertTrue(refusal.contains("brainpoolP256t1") && refusal.contains("the profile default"), refusal);
    }

    private static String file(String name) {
        return files.resolve(name + ".pem").toString();
    }
}
