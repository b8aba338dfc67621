// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.embedded.LocalCryptoki;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import into a token where the keys have had a life since the last one. */
@Tag("slow")
class RepeatedImportTest extends CliTest {
    private static final String SCRIPT = """
            mkdir next tokens
            openssl req -x509 -newkey ed25519 -nodes -subj /CN=web -days 10 -keyout web.key -out web.crt
            openssl req -x509 -key web.key -subj /CN=web -days 20 -out renewed.crt
            cat web.key web.crt > first.pem
            cat web.key renewed.crt > renewed.pem
            openssl req -x509 -newkey ed25519 -nodes -subj /CN=web -keyout next/web.key -out next/web.crt
            echo "directories.tokendir = $PWD/tokens" > conf
            export SOFTHSM2_CONF="$PWD/conf"
            softhsm2-util --init-token --free --label demo --so-pin 123456 --pin $1
            pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin $1 \\
                --keygen --key-type AES:32 --label web --usage-decrypt --private --sensitive
            """;
    private static final String PEM = "import pem @web.key @web.crt";
    private static final String SOFTHSM = "import softhsm @tokens";

    @TempDir
    static Path source;

    @BeforeAll
    static void writeSources() throws IOException, InterruptedException {
        Script.run(source, SCRIPT);
    }

    @BeforeEach
    void makeToken() {
        operator.hasToken("demo");
    }

    @ParameterizedTest
    @CsvSource({
        PEM + ", key rotate web, web@1",
        PEM + ", key suspend web; key trash web, trashed",
        PEM + ", key tag web --tags release, tags release",
        SOFTHSM + ", key rotate web; key rotate web; key archive web@1, archived"
    })
    void a_key_is_present_whatever_has_become_of_it(String line, String steps, String note) {
        succeeds(line);
        Arrays.stream(steps.split("; ")).forEach(this::succeeds);
        String before = contents();

        Outcome again = succeeds(line + " --json");
        assertEquals(Set.of("present"), Set.copyOf(again.json().findValuesAsText("result")));
        assertTrue(again.out().contains(note), again.out());
        assertEquals(before, contents());
    }

    @Test
    void a_key_that_a_program_has_renamed_is_present_although_it_has_no_id() {
        succeeds(SOFTHSM);
        try (Cryptoki tokens = new LocalCryptoki(HsmConfig.load(operator.environment()), "test")) {
            Session session = tokens.open(0);
            session.login(SecretBytes.adopt(Operator.PIN.getBytes(StandardCharsets.US_ASCII)));
            session.change(
                    session.search(Template.builder().put(Cka.CKA_LABEL, "web").build())[0],
                    Template.builder().put(Cka.CKA_LABEL, "shop").build());
        }
        JsonNode row = succeeds(SOFTHSM + " --json").json().get(0);
        assertEquals("present", row.get("result").asText());
        assertEquals("it is there as \"shop\", active", row.get("note").asText());
    }

    @ParameterizedTest
    @CsvSource({"--usage derive, other uses", "--tags other, key tag"})
    void a_key_that_is_there_with_other_restrictions_is_refused_also_in_a_dry_run(String option, String cause) {
        new OpenSsl(folder).run("ecparam", "-name", "prime256v1", "-genkey", "-out", "ec.key");
        String line = "import pem " + folder.resolve("ec.key");
        succeeds(line + " --tags release");
        for (String more : List.of(" --json --dry-run", " --json")) {
            Outcome again = run(line + " " + option + more);
            assertEquals(ExitCode.REFUSED.code(), again.code());
            assertTrue(again.out().contains(cause), again.out());
        }
    }

    @ParameterizedTest
    @CsvSource({PEM, SOFTHSM})
    void a_destroyed_version_does_not_come_back_beside_its_successor(String line) {
        succeeds(line);
        succeeds("key rotate web");
        succeeds("key destroy web@1 --yes");
        String before = contents();

        Outcome again = run(line + " --partial --json");
        assertEquals(Set.of("refused"), Set.copyOf(again.json().findValuesAsText("result")));
        assertEquals(before, contents());
    }

    @Test
    void a_newest_version_that_was_destroyed_does_not_come_back_either() {
        succeeds(PEM);
        succeeds("import pem @next/web.key");
        succeeds("key destroy web --yes");
        assertEquals(ExitCode.REFUSED.code(), run("import pem @next/web.key").code());
        assertEquals(List.of("web@1"), privateLabels());
    }

    @Test
    void a_renewed_certificate_replaces_the_old_one_which_then_stays_out() throws IOException {
        succeeds(PEM);
        succeeds("import pem @renewed.crt");
        assertTrue(succeeds(PEM + " --json").out().contains("newer certificate"));
        assertCertificate("web", "renewed.crt");
        assertEquals(1, operator.succeeds("cert", "list", "--json").json().size());
    }

    @Test
    void a_certificate_follows_its_key_to_the_label_and_id_that_it_has_now() throws IOException {
        succeeds("key import @web.key");
        succeeds("key rotate web");
        succeeds(PEM);
        assertCertificate("web@1", "web.crt");
        assertEquals(List.of("web", "web@1"), privateLabels());
    }

    @ParameterizedTest
    @CsvSource({"import pem @next/web.key @next/web.crt", "key import @next/web.key"})
    void another_key_under_a_label_in_use_becomes_its_next_version(String line) throws IOException {
        succeeds(PEM);
        assertTrue(succeeds(line).toString().contains("web@1"));
        assertEquals(List.of("web", "web@1"), privateLabels());
        assertCertificate("web@1", "web.crt");
        succeeds(line);
        assertEquals(List.of("web", "web@1"), privateLabels());
    }

    @Test
    void key_import_asks_at_a_terminal_before_it_takes_a_label() {
        succeeds(PEM);
        operator.types("no");
        assertEquals(ExitCode.CANCELLED.code(), run("key import @next/web.key").code());
        assertEquals(List.of("web"), privateLabels());
    }

    @Test
    void key_import_links_the_certificate_that_came_before_its_key() throws IOException {
        succeeds("cert import @web.crt");
        succeeds("key import @web.key");
        assertCertificate("web", "web.crt");
        assertEquals(1, operator.succeeds("cert", "list", "--json").json().size());
    }

    @Test
    void a_certificate_under_the_same_label_does_not_count_as_that_of_a_new_key() {
        succeeds("cert import @web.crt --label web");
        assertEquals(
                List.of("imported", "imported", "imported"),
                succeeds(PEM + " --json").json().findValuesAsText("result"));
    }

    @Test
    void key_import_takes_a_renewed_certificate_and_names_an_older_one_as_left_out() throws IOException {
        succeeds("key import @first.pem --label web");
        succeeds("key import @renewed.pem --label web");

        JsonNode older = succeeds("key import @first.pem --label web --json").json();

        assertCertificate("web", "renewed.crt");
        assertTrue(older.get("notImported").toString().contains("CN=web"), older.toString());
        assertEquals(
                0,
                succeeds("key import @renewed.pem --label web --json")
                        .json()
                        .get("notImported")
                        .size());
    }

    @Test
    void key_import_does_not_succeed_for_a_key_that_has_another_id_or_is_in_the_trash() {
        succeeds("key import @web.key --id 01");
        succeeds("key import @web.key --id 01");
        Outcome otherId = run("key import @web.key --id 02");
        succeeds("key suspend web");
        succeeds("key trash web");
        Outcome trashed = run("key import @web.key");

        assertTrue(otherId.err().contains("another CKA_ID"), otherId.toString());
        assertTrue(
                trashed.err().contains("ferrohsm key restore") && trashed.out().isEmpty(), trashed.toString());
    }

    private void assertCertificate(String label, String expected) throws IOException {
        Path exported = folder.resolve("exported.crt");
        operator.succeeds("cert", "export", label, "--out", exported.toString());
        assertEquals(Files.readString(source.resolve(expected)), Files.readString(exported));
    }

    private List<String> privateLabels() {
        List<String> labels = new ArrayList<>();
        for (JsonNode key : succeeds("key list --json").json()) {
            if (key.get("class").asText().equals("private")) {
                labels.add(key.get("label").asText());
            }
        }
        return labels;
    }

    private String contents() {
        return succeeds("key list").out()
                + succeeds("key list --state archived").out()
                + succeeds("key list --state trashed").out()
                + operator.succeeds("cert", "list").out();
    }

    private Outcome succeeds(String line) {
        return operator.succeeds(words(line));
    }

    private Outcome run(String line) {
        return operator.runs(words(line));
    }

    private static String[] words(String line) {
        return Arrays.stream((line + " --pin env:PIN").split(" "))
                .map(word -> word.startsWith("@") ? source + "/" + word.substring(1) : word)
                .toArray(String[]::new);
    }
}
