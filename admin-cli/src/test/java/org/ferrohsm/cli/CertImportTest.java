// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key has one certificate, and an import stores all of a file once, or nothing. */
class CertImportTest extends LineTest {
    private void issue(String key, String subject, String file) {
        user("cert request " + key + " --subject " + subject + " --name example.org --out %" + file + ".csr");
        user("cert sign root --request %" + file + ".csr --out %" + file);
    }

    private void root(String subject, String file) {
        user("cert self-sign root --ca --days 900 --subject " + subject);
        run(ExitCode.OK, "cert export root --out %" + file);
    }

    private void join(String target, String... files) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String file : files) {
            text.append(Files.readString(folder.resolve(file)));
        }
        Files.writeString(folder.resolve(target), text);
    }

    private String subject(String label) {
        return run(ExitCode.OK, "cert show " + label + " --json")
                .json()
                .get("subject")
                .asText();
    }

    @BeforeEach
    void makeAuthority() {
        operator.makesKey("ed25519", "root");
        operator.makesKey("ed25519", "web");
        root("CN=Root", "root.pem");
    }

    @Test
    void an_issued_certificate_replaces_a_self_signed_one_and_a_second_import_changes_nothing() throws IOException {
        user("cert self-sign web --subject CN=test --days 3000");
        issue("web", "CN=web", "web.pem");
        join("chain.pem", "root.pem", "web.pem", "root.pem");

        assertEquals(
                1, user("cert import %chain.pem --json").json().get("stored").asInt());
        assertEquals(
                0, user("cert import %chain.pem --json").json().get("stored").asInt());
        assertEquals(List.of("root", "web"), certificates());
        assertEquals("CN=web", subject("web"));
    }

    @Test
    void an_old_root_in_a_chain_does_not_replace_the_root_s_present_certificate() throws IOException {
        issue("web", "CN=web", "web.pem");
        join("chain.pem", "web.pem", "root.pem");
        root("CN=Renewed", "renewed.pem");

        assertContains(user("cert import %chain.pem").out(), "Kept the certificate of CN=Root");
        assertEquals("CN=Renewed", subject("root"));
    }

    @Test
    void a_certificate_finds_an_older_version_of_its_key() {
        issue("web", "CN=web", "web.pem");
        user("key rotate web");
        user("cert import %web.pem");
        assertEquals(List.of("root", "web@1"), certificates());
    }

    @Test
    void a_renewed_certificate_without_a_key_replaces_the_one_under_its_label() throws IOException {
        issue("web", "CN=web", "old.pem");
        issue("web", "CN=web", "new.pem");
        user("key destroy web --yes");
        user("cert import %old.pem --label partner");
        user("cert import %new.pem --label partner");

        run(ExitCode.OK, "cert export partner --out %stored.pem");
        assertEquals(Files.readString(folder.resolve("new.pem")), Files.readString(folder.resolve("stored.pem")));
        user("cert destroy partner --yes");
        assertEquals(List.of("root"), certificates());
    }

    @Test
    void a_key_s_label_is_refused_for_another_key_s_certificate() {
        assertContains(
                user(ExitCode.INVALID, "cert import %root.pem --label web").err(),
                "no certificate in the file is for that key");
        assertEquals(List.of("root"), certificates());
    }

    @ParameterizedTest
    @CsvSource({
        "2001, 2002, Warning: the certificate of CN=dated expired at 2002-01-01",
        "2101, 2102, Warning: the certificate of CN=dated is not valid before 2101-01-01",
        "2001, 2102, ''"
    })
    void an_import_warns_of_a_certificate_that_is_not_valid_now(String from, String until, String warning)
            throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519", "SunEC").generateKeyPair();
        X500Name name = new X500Name("CN=dated");
        byte[] certificate = new JcaX509v3CertificateBuilder(
                        name, BigInteger.ONE, newYear(from), newYear(until), name, pair.getPublic())
                .build(new JcaContentSignerBuilder("Ed25519").build(pair.getPrivate()))
                .getEncoded();
        Files.writeString(folder.resolve("dated.pem"), PemText.write("CERTIFICATE", certificate));
        Files.writeString(
                folder.resolve("key.pem"),
                PemText.write("PRIVATE KEY", pair.getPrivate().getEncoded()));
        join("both.pem", "key.pem", "dated.pem");

        for (String line : List.of("cert import %dated.pem", "key import %both.pem", "cert import %dated.pem --json")) {
            String remarks = user(line).err();
            assertContains(remarks, warning);
            assertEquals(warning.isEmpty(), !remarks.contains("Warning"), remarks);
        }
    }

    @Test
    void a_public_key_is_imported_with_the_id_that_is_asked_for() {
        run(ExitCode.OK, "key export web --out %web.pub");
        String line = "key import %web.pub --label partner --json --id ";

        assertEquals("0c", user(line + "0c").json().get("id").asText());
        assertEquals("0c", user(line + "0c").json().get("id").asText());
        assertContains(user(ExitCode.REFUSED, line + "0d").err(), "with other options");
    }

    private static Date newYear(String year) {
        return Date.from(Instant.parse(year + "-01-01T00:00:00Z"));
    }

    @Test
    void destroying_a_certificate_leaves_its_key() {
        user(ExitCode.CANCELLED, "cert destroy root");
        user("cert destroy root --yes");
        assertEquals(List.of(), certificates());
        assertEquals(2, keys(" root").size());
    }

    @Test
    void a_file_that_is_too_long_is_refused_whole_by_every_verb_that_reads_it_at_once() throws IOException {
        issue("web", "CN=web", "web.pem");
        Files.writeString(folder.resolve("padding"), "# a comment\n".repeat(100_000));
        join("long.pem", "web.pem", "padding", "root.pem");
        join("long.csr", "web.pem.csr", "padding", "web.pem.csr");

        for (String line : List.of(
                "cert import %long.pem",
                "cert sign root --request %long.csr", "key verify web --in %web.pem --signature %long.pem")) {
            assertContains(user(ExitCode.USAGE, line).err(), "too long");
        }
        assertEquals(List.of("root"), certificates());
    }
}
