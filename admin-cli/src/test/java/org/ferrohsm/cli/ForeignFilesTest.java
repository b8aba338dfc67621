// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.pki.KeyFile;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys, requests and certificates as other programs write them and as people pass them on. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ForeignFilesTest {
    private Path folder;
    private Operator operator;

    @BeforeAll
    void importACaThatOpenSslCreated(@TempDir Path shared) throws IOException {
        folder = shared;
        operator = new Operator(folder);
        operator.hasToken("demo");
        Files.writeString(folder.resolve("pass"), "Grüße");
        openssl("req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -subj /CN=CA");
        openssl("req -new -key ca.key -subj /CN=web -out web.csr");
        Files.writeString(folder.resolve("ca.both"), text("ca.pem") + text("ca.key"));
        succeeds("key", "import", in("ca.both"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pkcs8 -topk8 -in ca.key -v2 des3 -passout file:pass",
                "pkcs8 -topk8 -in ca.key -v2 aes128 -v2prf hmacWithSHA1 -passout file:pass",
                "pkcs8 -topk8 -in ca.key -v2 aes256 -v2prf hmacWithSHA512 -outform DER -passout file:pass",
                "pkcs12 -export -in ca.both -passout file:pass",
                "pkcs12 -export -in ca.both -keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1 -passout file:pass",
                "pkcs12 -export -in ca.both -passout pass:",
                "pkcs12 -export -inkey ca.key -nocerts -passout pass:"
            })
    void an_encrypted_key_file_gives_the_same_key(String command) throws IOException {
        openssl(command + " -out file");
        assertSameKey(Files.readAllBytes(folder.resolve("file")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\\n", "\\r\\n", " ", "\n> ", "\n\u00a0\u00a0", "\n\n"})
    void a_pem_key_survives_what_mail_and_json_make_of_line_breaks(String lineBreak) throws IOException {
        assertSameKey(text("ca.key").replace("\n", lineBreak).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void a_key_in_an_unsupported_encryption_is_refused_with_the_command_that_converts_it() {
        openssl("pkcs8 -topk8 -in ca.key -scrypt -passout file:pass -out scrypt.key");
        refused("openssl pkcs8 -topk8", "key", "import", in("scrypt.key"));
    }

    @Test
    void a_key_is_imported_from_a_pipe() throws Exception {
        assertEquals(0, new ProcessBuilder("mkfifo", in("pipe")).start().waitFor());
        Process writer = new ProcessBuilder("openssl", "genpkey", "-algorithm", "ed25519", "-out", in("pipe")).start();
        try {
            succeeds("key", "import", in("pipe"));
        } finally {
            writer.destroy();
        }
    }

    @Test
    void no_part_of_a_file_is_dropped_silently() throws IOException {
        Files.writeString(folder.resolve("two.key"), text("ca.key").repeat(2));
        refused("several private keys", "key", "import", in("two.key"));
        Files.writeString(
                folder.resolve("cut.pem"), text("ca.pem") + text("ca.pem").substring(0, 200));
        refused("is incomplete", "cert", "import", in("cut.pem"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PEM", "DER"})
    void a_pkcs7_bundle_gives_its_certificates(String form) throws IOException {
        openssl("crl2pkcs7 -nocrl -certfile ca.pem -out chain.p7b -outform " + form);
        List<byte[]> found = PemText.certificates(Files.readAllBytes(folder.resolve("chain.p7b")), "chain.p7b");
        assertEquals(
                List.of(text("ca.pem")),
                found.stream().map(der -> PemText.write("CERTIFICATE", der)).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-key ca.key -newhdr -text",
                "-key ca.key -sigopt rsa_padding_mode:pss",
                "-newkey ed25519",
                "-newkey ec -pkeyopt ec_paramgen_curve:brainpoolP256r1"
            })
    void openssl_trusts_what_an_imported_ca_issues(String options) throws IOException {
        openssl("req -new -nodes -keyout new.key -subj /CN=web -out new.csr " + options);
        Files.writeString(folder.resolve("new.both"), text("ca.key") + text("new.csr"));
        Files.deleteIfExists(folder.resolve("new.pem"));
        succeeds("cert", "sign", "ca", "--request", in("new.both"), "--out", in("new.pem"));
        assertEquals("new.pem: OK\n", openssl("verify -CAfile ca.pem new.pem"));
    }

    @Test
    void host_names_are_written_as_clients_compare_them() {
        succeeds(
                "cert",
                "request",
                "ca",
                "--subject",
                "web",
                "--name",
                "bücher.example, *.example.org, 192.0.2.1",
                "--out",
                in("names.csr"));
        String request = openssl("req -in names.csr -noout -text");
        assertTrue(request.contains("DNS:xn--bcher-kva.example, DNS:*.example.org, IP Address:192.0.2.1"), request);
        refused("commas", "cert", "request", "ca", "--subject", "web", "--name", "a.example b.example");
        refused("Punycode", "cert", "request", "ca", "--subject", "web", "--name", "straße.example");
    }

    @Test
    void no_certificate_is_issued_that_nobody_would_accept() {
        refused("--days must be", "cert", "sign", "ca", "--request", in("web.csr"), "--days", "0");
        operator.makesKey("ec:P-256", "leaf");
        succeeds("cert", "self-sign", "leaf", "--subject", "leaf");
        refused("not a CA certificate", "cert", "sign", "leaf", "--request", in("web.csr"));
    }

    private void assertSameKey(byte[] file) throws IOException {
        try (KeyFile found =
                KeyFile.read(file, "file", () -> SecretBytes.adopt("Grüße".getBytes(StandardCharsets.UTF_8)), null)) {
            assertEquals(text("ca.key"), found.pkcs8().use(der -> PemText.write("PRIVATE KEY", der)));
        }
    }

    private void succeeds(String... words) {
        operator.succeeds(withPin(words));
    }

    private void refused(String cause, String... words) {
        Outcome outcome = operator.runs(withPin(words));
        assertTrue(outcome.code() > 1 && outcome.err().contains(cause), outcome.toString());
    }

    private static String[] withPin(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--pin", "env:PIN")).toArray(String[]::new);
    }

    private String openssl(String command) {
        return new OpenSsl(folder).run(command.split(" "));
    }

    private String text(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    private String in(String name) {
        return folder.resolve(name).toString();
    }
}
