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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.embedded.LocalCryptoki;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A token that the real SoftHSM2 wrote. */
@Tag("slow")
class SoftHsmImportTest extends CliTest {
    private static final String SCRIPT = """
            mkdir tokens
            echo "directories.tokendir = $PWD/tokens" > conf
            export SOFTHSM2_CONF="$PWD/conf"
            softhsm2-util --init-token --free --label old --so-pin 123456 --pin $1
            p11="pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin $1"
            $p11 --keypairgen --key-type rsa:1024 --label rsa --id 01
            $p11 --keypairgen --key-type EC:edwards25519 --label ed --id 02
            $p11 --keypairgen --key-type EC:prime256v1 --label ec --id 03
            $p11 --sign -m SHA256-RSA-PKCS --id 01 -i conf -o rsa.sig
            $p11 --sign -m EDDSA --id 02 -i conf -o ed.sig
            $p11 --keygen --key-type AES:32 --label twin --private --allowed-mechanisms AES-CBC
            $p11 --keygen --key-type AES:32 --label twin
            $p11 --write-object conf --type data --label note --private
            """;
    private static final int OBJECTS = 9;

    @TempDir
    static Path source;

    @BeforeAll
    static void fillSoftHsm() throws IOException, InterruptedException {
        Script.run(source, SCRIPT);
    }

    @Test
    void keys_that_were_not_extractable_sign_as_before_and_are_imported_once() throws IOException {
        Operator.Outcome first = imports("--profile", "compat");
        assertEquals(OBJECTS, count(first, "imported"));
        String twin = "another key has this label too: `ferrohsm key repair` gives each its own";
        assertEquals(
                List.of(twin, twin + "; SoftHSM2 stored this key unencrypted"),
                first.json().findValuesAsText("note").stream()
                        .filter(note -> !note.isEmpty())
                        .sorted()
                        .toList());
        for (String key : List.of("rsa", "ed")) {
            Path signature = folder.resolve(key);
            operator.succeeds(
                    "key",
                    "sign",
                    key,
                    "--token",
                    "old",
                    "--pin",
                    "env:PIN",
                    "--in",
                    source + "/conf",
                    "--out",
                    signature.toString());
            assertEquals(-1, Files.mismatch(source.resolve(key + ".sig"), signature), key);
        }
        JsonNode key = operator.succeeds("key", "show", "ec", "--pin", "env:PIN", "--json")
                .json();
        assertTrue(key.get("sensitive").asBoolean());
        assertFalse(key.get("extractable").asBoolean());
        assertFalse(key.get("neverExtractable").asBoolean());
        assertEquals(OBJECTS, count(imports(), "present"));
    }

    @Test
    void an_import_into_the_drop_ins_store_advises_keeping_the_source() throws IOException, InterruptedException {
        String store = "softhsm2:" + folder;
        String said = imports("--store", store).err();
        assertTrue(said.contains("Keep the source: the drop-in's store"), said);

        Script.run(folder, "openssl genpkey -algorithm ed25519 -out key.pem");
        said = operator.succeeds(
                        "key", "import", folder + "/key.pem", "--label", "new", "--pin", "env:PIN", "--store", store)
                .out();
        assertTrue(said.contains("Keep the file"), said);
    }

    @Test
    void a_folder_that_may_be_a_second_token_is_not_passed_over() throws IOException, InterruptedException {
        Script.run(folder, "cp -r " + source + "/tokens . && mkdir tokens/other && touch tokens/other/key.object");

        Operator.Outcome refused = operator.runs("import", "softhsm", folder + "/tokens", "--pin", "env:PIN");

        assertEquals(ExitCode.AMBIGUOUS.code(), refused.code(), refused.err());
        assertTrue(refused.err().contains("tokens/other may be another token"), refused.err());
    }

    @Test
    void a_dry_run_a_wrong_pin_and_a_refused_key_create_no_token() {
        assertEquals(OBJECTS, count(imports("--dry-run", "--profile", "compat"), "ready"));
        assertEquals(
                ExitCode.PIN_INCORRECT.code(),
                imports("--softhsm-pin", "env:WRONG").code());
        Operator.Outcome refused = imports();
        assertEquals(ExitCode.REFUSED.code(), refused.code());
        assertEquals(2, count(refused, "refused"));
        assertEquals(0, operator.succeeds("token", "list", "--json").json().size());
    }

    @ParameterizedTest
    @CsvSource({"PIN, 123, --softhsm-pin", "SO_PIN, officer:2024, a name and a colon", "SO_PIN, '', is not set"})
    void a_dry_run_refuses_the_pins_that_the_import_would(String variable, String pin, String cause) {
        operator.environment().put("OLD", Operator.PIN);
        operator.environment().put(variable, pin);
        Operator.Outcome dry = imports("--softhsm-pin", "env:OLD", "--profile", "compat", "--dry-run");
        assertEquals(ExitCode.USAGE.code(), dry.code());
        assertTrue(dry.err().contains(cause), dry.err());
        assertEquals(dry, imports("--softhsm-pin", "env:OLD", "--profile", "compat"));
        assertEquals(0, operator.succeeds("token", "list", "--json").json().size());
    }

    @Test
    void another_key_with_the_same_name_is_not_mistaken_for_the_imported_one() {
        operator.hasToken("new");
        operator.makesKey("ec:P-256", "ec", "--id", "03");
        assertEquals(OBJECTS - 2, count(imports("--token", "new", "--partial"), "imported"));
    }

    @Test
    void an_import_that_was_killed_before_it_set_the_user_pin_can_be_repeated() {
        try (Cryptoki tokens = new LocalCryptoki(HsmConfig.load(operator.environment()), "test")) {
            tokens.administration()
                    .tokens()
                    .initialize(
                            0,
                            SecretBytes.adopt(Operator.SO_PIN.getBytes(StandardCharsets.US_ASCII)),
                            "old",
                            Optional.of("compat"));
        }
        assertEquals(OBJECTS, count(imports(), "imported"));
    }

    /** Debian's SoftHSM2 lacks this backend. Version 2.7 wrote the database, in which one more key was destroyed, and made the signature. */
    @Test
    void a_token_in_a_database_keeps_its_keys_and_their_restrictions() {
        assertEquals(
                4,
                count(
                        operator.succeeds(
                                "import softhsm src/test/resources/softhsm-db --pin env:PIN --so-pin env:SO_PIN --json"
                                        .split(" ")),
                        "imported"));
        try (Cryptoki tokens = new LocalCryptoki(HsmConfig.load(operator.environment()), "test")) {
            assertEquals("database", tokens.tokenInfo(0).label());
            Session session = tokens.open(0);
            session.login(SecretBytes.adopt(Operator.PIN.getBytes(StandardCharsets.US_ASCII)));
            session.signInit(
                    MechanismCall.of(Ckm.CKM_EDDSA),
                    session.search(Template.builder()
                            .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                            .build())[0]);
            assertEquals(
                    "65MabEsovVBGNtPJpknFL1R6m0Hidj0ZKFGIzM2qAtYU8IpBDRx+bzLBWaR7SiDNyyXajQ5CgzvPqyQZoT0zCQ==",
                    Base64.getEncoder().encodeToString(session.sign("hello".getBytes(StandardCharsets.US_ASCII))));
            assertEquals(
                    AttributeValue.ofMechanisms(Ckm.CKM_AES_CBC, Ckm.CKM_AES_CBC_PAD),
                    read(session, "cbc", Cka.CKA_ALLOWED_MECHANISMS));
            assertEquals(
                    AttributeValue.of(Template.builder()
                            .put(Cka.CKA_LABEL, "inner")
                            .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                            .put(Cka.CKA_SENSITIVE, true)
                            .build()),
                    read(session, "kek", Cka.CKA_UNWRAP_TEMPLATE));
        }
    }

    private static @Nullable AttributeValue read(Session session, String label, long type) {
        return session.read(
                        session.search(Template.builder()
                                .put(Cka.CKA_LABEL, label)
                                .build())[0],
                        type)
                .get(type);
    }

    private Operator.Outcome imports(String... options) {
        List<String> words = new ArrayList<>(List.of(
                "import", "softhsm", source + "/tokens", "--pin", "env:PIN", "--so-pin", "env:SO_PIN", "--json"));
        words.addAll(List.of(options));
        return operator.runs(words.toArray(String[]::new));
    }

    private static int count(Operator.Outcome outcome, String result) {
        return Collections.frequency(outcome.json().findValuesAsText("result"), result);
    }
}
