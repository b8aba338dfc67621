// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that OpenSSL has written come into the token, and sign there. */
class ImportTest extends CliTest {
    private OpenSsl openSsl;

    @BeforeEach
    void makeToken() throws IOException {
        operator.hasToken("demo");
        openSsl = new OpenSsl(folder);
        Files.writeString(folder.resolve("data"), "what is signed");
        operator.environment().put("PASS", "pass");
    }

    private String in(String name) {
        return folder.resolve(name).toString();
    }

    private JsonNode imports(String file, String... more) {
        String[] words = new String[8 + more.length];
        System.arraycopy(
                new String[] {"key", "import", in(file), "--pin", "env:PIN", "--json", "--label", "k"}, 0, words, 0, 8);
        System.arraycopy(more, 0, words, 8, more.length);
        return operator.succeeds(words).json();
    }

    private void signs(String publicKey) {
        operator.succeeds("key", "sign", "k", "--pin", "env:PIN", "--in", in("data"), "--out", in("sig"));
        operator.succeeds("key", "verify", "k", "--in", in("data"), "--signature", in("sig"));
        operator.succeeds("key", "export", "k", "--out", in("exported.pem"));
        try {
            assertEquals(Files.readString(folder.resolve(publicKey)), Files.readString(folder.resolve("exported.pem")));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048",
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256",
                "genpkey -algorithm ED25519",
                "ecparam -name secp384r1 -genkey -noout"
            })
    void a_private_key_in_pem_or_der_is_imported(String made) {
        openSsl.run((made + " -out key.pem").split(" "));
        openSsl.run("pkey", "-in", "key.pem", "-pubout", "-out", "public.pem");
        JsonNode key = imports("key.pem");
        assertEquals("private", key.get("class").asText());
        signs("public.pem");
    }

    @Test
    void keys_in_der_and_in_the_form_of_pkcs1_are_imported() {
        openSsl.run("genrsa", "-traditional", "-out", "key.pem");
        openSsl.run("pkey", "-in", "key.pem", "-pubout", "-out", "public.pem");
        imports("key.pem");
        signs("public.pem");
        openSsl.run("pkey", "-in", "key.pem", "-outform", "DER", "-out", "key.der");
        operator.succeeds("key", "import", in("key.der"), "--pin", "env:PIN", "--label", "der");
        operator.succeeds("key", "sign", "der", "--pin", "env:PIN", "--in", in("data"), "--out", in("der.sig"));
        operator.succeeds("key", "verify", "k", "--in", in("data"), "--signature", in("der.sig"));
    }

    @Test
    void an_encrypted_key_needs_its_passphrase() {
        openSsl.run(
                "genpkey",
                "-algorithm",
                "EC",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-aes256",
                "-pass",
                "pass:pass",
                "-out",
                "key.pem");
        String[] words = {"key", "import", in("key.pem"), "--pin", "env:PIN", "--passphrase"};
        Outcome wrong = operator.runs(with(words, "env:WRONG"));
        assertEquals(ExitCode.PIN_INCORRECT.code(), wrong.code(), wrong.err());
        assertTrue(operator.succeeds(with(words, "env:PASS")).out().contains("\"key\""));
    }

    private static String[] with(String[] words, String last) {
        String[] all = java.util.Arrays.copyOf(words, words.length + 1);
        all[words.length] = last;
        return all;
    }

    @Test
    void a_pkcs12_file_comes_with_its_chain() throws IOException {
        openSsl.run(
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-keyout",
                "ca.key",
                "-out",
                "ca.pem",
                "-subj",
                "/CN=CA");
        openSsl.run("req", "-newkey", "rsa:2048", "-nodes", "-keyout", "s.key", "-out", "s.csr", "-subj", "/CN=server");
        openSsl.run(
                "x509",
                "-req",
                "-in",
                "s.csr",
                "-CA",
                "ca.pem",
                "-CAkey",
                "ca.key",
                "-CAcreateserial",
                "-out",
                "s.pem");
        openSsl.run(
                "pkcs12",
                "-export",
                "-inkey",
                "s.key",
                "-in",
                "s.pem",
                "-certfile",
                "ca.pem",
                "-passout",
                "pass:pass",
                "-out",
                "s.p12");
        assertEquals(
                2,
                imports("s.p12", "--passphrase", "env:PASS").get("certificates").asInt());
        JsonNode certificates = operator.succeeds("cert", "list", "--json").json();
        assertEquals(2, certificates.size());
        operator.succeeds("cert", "export", "k", "--out", in("back.pem"));
        openSsl.run("verify", "-CAfile", "ca.pem", "back.pem");
    }

    @Test
    void a_file_without_a_private_key_is_refused_by_its_name() throws IOException {
        Files.writeString(folder.resolve("note.txt"), "nothing\n", StandardCharsets.UTF_8);
        Outcome outcome = operator.runs("key", "import", in("note.txt"), "--pin", "env:PIN");
        assertEquals(ExitCode.INVALID.code(), outcome.code());
        assertTrue(outcome.err().contains("note.txt has no private key"), outcome.err());
        assertFalse(outcome.err().contains("bug"));
    }
}
