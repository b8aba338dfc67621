// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.List;
import java.util.stream.Collectors;
import org.ferrohsm.cli.pki.BouncyCastle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Revocation lists without a policy, checked by OpenSSL. */
@Tag("slow")
class CertRevocationTest extends SharedStoreTest {
    @BeforeAll
    void request() {
        openssl(
                "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout web.key -out web.csr -subj /CN=web -addext subjectAltName=DNS:web");
    }

    /** A root with the certificates NAME-1.pem and NAME-2.pem. */
    private void authority(String name, String type) {
        operator.makesKey(type, name);
        user("cert self-sign " + name + " --ca --subject " + name + " --out %" + name + ".pem");
        for (int i = 1; i <= 2; i++) {
            user("cert sign " + name + " --request %web.csr --crl-url http://pki.example/crl/ --out %" + name + "-" + i
                    + ".pem");
        }
    }

    private String verdict(String ca, String list, String certificate) throws IOException {
        script("openssl verify -crl_check -CAfile %s.pem -CRLfile %s %s > verdict 2>&1 || true"
                .formatted(ca, list, certificate));
        return Files.readString(folder.resolve("verdict"));
    }

    private BigInteger number(String list) {
        return new BigInteger(
                openssl("crl -noout -crlnumber -in " + list).strip().replaceFirst(".*=(0x)?", ""), 16);
    }

    private List<String> states(String ca) {
        return user("cert issued " + ca + " --json").json().findValuesAsText("state");
    }

    private String doctor(String ca) {
        return runs("doctor")
                .out()
                .lines()
                .filter(line -> line.contains("list of \"CN=" + ca + '"'))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, rsa:2048, sha384",
        "ec, ec:P-521, sha512",
        "koblitz, ec:secp256k1, sha256",
        "edwards, ed25519, sha256"
    })
    void openssl_refuses_the_revoked_certificate_and_accepts_the_other(String ca, String type, String hash)
            throws IOException {
        authority(ca, type);
        user("cert revoke " + ca + " --certificate %" + ca + "-1.pem --reason key-compromise");
        String path = user("cert crl " + ca + " --hash " + hash + " --json --out %" + ca + ".crl")
                .json()
                .get("path")
                .asText();

        assertContains(verdict(ca, ca + ".crl", ca + "-1.pem"), "certificate revoked");
        assertEquals(ca + "-2.pem: OK\n", verdict(ca, ca + ".crl", ca + "-2.pem"));
        assertContains(openssl("crl -noout -text -in " + ca + ".crl"), "Key Compromise");
        assertContains(openssl("x509 -noout -text -in " + ca + "-2.pem"), "URI:http://pki.example" + path);
        assertEquals(List.of("revoked", "valid"), states(ca));
    }

    @Test
    void a_post_quantum_ca_signs_a_list_too() throws Exception {
        authority("lattice", "ml-dsa:44");
        user("cert revoke lattice --certificate %lattice-2.pem");
        user("cert crl lattice --format der --out %lattice.crl");

        CertificateFactory factory = CertificateFactory.getInstance("X.509", BouncyCastle.PROVIDER);
        X509CRL list = (X509CRL) factory.generateCRL(content("lattice.crl"));
        list.verify(factory.generateCertificate(content("lattice.pem")).getPublicKey(), BouncyCastle.PROVIDER);
        assertTrue(list.isRevoked(factory.generateCertificate(content("lattice-2.pem"))));
    }

    private ByteArrayInputStream content(String file) throws IOException {
        return new ByteArrayInputStream(Files.readAllBytes(folder.resolve(file)));
    }

    @Test
    void after_a_restore_the_next_list_has_a_higher_number_and_loses_no_entry() throws IOException {
        authority("kept", "ec:P-256");
        user("cert revoke kept --certificate %kept-1.pem");
        succeeds("backup create %backup");
        user("cert sign kept --request %web.csr --out %late.pem");
        user("cert revoke kept --certificate %late.pem --reason superseded");
        user("cert crl kept --out %lost.crl");

        String restored = " --store sqlite:" + folder.resolve("restored.db");
        succeeds("backup restore %backup" + restored);
        user("cert crl kept --out %forgetful.crl" + restored);
        assertContains(
                user("cert crl kept --previous %lost.crl --out %next.crl" + restored)
                        .err(),
                "Took over 1 revocation");

        assertEquals(1, number("forgetful.crl").compareTo(number("lost.crl")));
        assertEquals(1, number("next.crl").compareTo(number("forgetful.crl")));
        for (String revoked : List.of("kept-1.pem", "late.pem")) {
            assertContains(verdict("kept", "next.crl", revoked), "certificate revoked");
        }
        assertContains(verdict("kept", "next.crl", "kept-2.pem"), "OK");
        assertContains(openssl("crl -noout -text -in next.crl"), "Superseded");
        assertEquals(
                List.of("revoked", "valid", "revoked"),
                user("cert issued kept --json" + restored).json().findValuesAsText("state"));
    }

    @Test
    void a_ca_from_openssl_goes_on_with_its_certificates_its_entries_and_its_numbers() throws IOException {
        script("""
                printf '[c]\\ndatabase=index\\ndefault_md=sha256\\ncrlnumber=count\\ncertificate=old.pem\\nprivate_key=old.key\\n' > old.cnf
                : > index; echo 7000000000000000000000 > count
                openssl req -x509 -newkey rsa:2048 -nodes -keyout old.key -out old.pem -subj /CN=old
                for n in 1 2 3; do
                    openssl x509 -req -in web.csr -CA old.pem -CAkey old.key -set_serial $n -sigopt rsa_padding_mode:pss -out old-$n.pem
                done
                ca='openssl ca -config old.cnf -name c'
                $ca -revoke old-1.pem -crl_compromise 20240101000000Z; $ca -gencrl -crldays 1 -out old.crl
                $ca -revoke old-3.pem -crl_hold holdInstructionReject; $ca -gencrl -crldays 1 -out held.crl
                cat old.key old.pem > both.pem
                """);
        user("key import %both.pem --label old");
        BigInteger before = number("old.crl");

        refused("cert revoke old --serial 02", "no record of that serial number");
        user("cert revoke old --certificate %old-2.pem");
        refused("cert crl old --previous %held.crl", "on hold");
        user("cert crl old --out %old.crl");

        assertEquals(before.add(BigInteger.ONE), number("old.crl"));
        assertContains(verdict("old", "old.crl", "old-1.pem"), "certificate revoked");
        assertContains(verdict("old", "old.crl", "old-2.pem"), "certificate revoked");
        assertContains(verdict("old", "old.crl", "old-3.pem"), "OK");
        user("cert crl old --out %later.crl");
        assertContains(
                openssl("crl -noout -text -in later.crl").replaceAll("\\s+", " "),
                "Invalidity Date: Jan 1 00:00:00 2024");
    }

    @Test
    void what_another_key_has_signed_is_neither_revoked_nor_continued_nor_replaced() throws IOException {
        authority("one", "ec:P-256");
        operator.makesKey("ec:P-256", "twin");
        user("cert self-sign twin --ca --subject one");
        user("cert crl twin --out %twin.crl");
        script("cat one-1.pem one-2.pem > bundle.pem; cat one-1.pem one.pem > chain.pem; cp twin.crl twin.copy");

        refused("cert revoke twin --certificate %one-1.pem", "was not signed by the key \"twin\"");
        refused("cert crl one --previous %twin.crl", "was not signed by the key \"one\"");
        refused("cert crl one --out %twin.crl", "cannot continue");
        refused("cert crl one --out %one.pem", "exactly one X509 CRL");
        refused("cert revoke one --certificate %bundle.pem", "several certificates");
        refused("cert revoke one --certificate %one.pem", "a root cannot revoke its own");
        refused("cert revoke one --serial xyz", "hexadecimal");
        refused("cert crl one --days 0", "1 to 3650 days");
        refused("cert crl one --newest", "no list yet");
        refused("cert sign one --request %web.csr --crl-url pki.example/x.crl", "--crl-url must be");
        assertEquals(-1, Files.mismatch(folder.resolve("twin.crl"), folder.resolve("twin.copy")));
        assertEquals(List.of("valid", "valid"), states("one"));

        user("cert revoke one --certificate %chain.pem");
        assertEquals(List.of("revoked", "valid"), states("one"));
    }

    @Test
    void a_revocation_is_recorded_and_can_be_taken_back_until_a_list_has_it() throws IOException {
        authority("undo", "ec:P-256");
        String serial = openssl("x509 -noout -serial -in undo-1.pem").strip().replace("serial=", "");
        assertContains(doctor("undo"), "has never been signed");
        user("cert crl undo --out %undo.crl");
        assertContains(doctor("undo"), "is valid until");

        user("cert revoke undo --serial " + serial);
        assertContains(doctor("undo"), "lacks 1 revocation");
        user("cert revoke undo --undo --serial " + serial);
        assertEquals(List.of("valid", "valid"), states("undo"));

        user("cert revoke undo --reason superseded --serial " + serial);
        assertContains(
                user("cert revoke undo --reason key-compromise --serial " + serial)
                        .out(),
                "Nothing changed");
        user("cert crl undo --out %undo.crl");
        refused("cert revoke undo --undo --serial " + serial, "is final");
        user("cert crl undo --newest --out %again.crl");
        assertEquals(-1, Files.mismatch(folder.resolve("undo.crl"), folder.resolve("again.crl")));
        assertEquals(
                List.of(
                        "CERT_ISSUE",
                        "CERT_ISSUE",
                        "CRL_UPDATE",
                        "CERT_REVOKE",
                        "CERT_UNREVOKE",
                        "CERT_REVOKE",
                        "CRL_UPDATE"),
                operator.recorded("operation", "--key", "undo").stream()
                        .filter(name -> name.matches("CERT.*|CRL.*"))
                        .toList());
        succeeds("audit verify --key " + operator.auditKey());
    }

    @Test
    void another_subject_does_not_give_the_key_an_empty_list() {
        authority("renamed", "ec:P-256");
        user("cert revoke renamed --certificate %renamed-1.pem");
        user("cert self-sign renamed --ca --subject Other");

        refused("cert revoke renamed --certificate %renamed-2.pem", "under another name");
        assertEquals(
                1,
                user("cert crl renamed --json --out %renamed.crl")
                        .json()
                        .get("entries")
                        .asInt());
    }

    @Test
    void each_version_has_its_own_list_and_a_rotation_warns_that_the_old_one_ends() throws IOException {
        authority("aging", "ec:P-256");
        operator.makesKey("ec:P-256", "aging");
        user("cert self-sign aging --ca --subject aging");
        refused("cert revoke aging --certificate %aging-1.pem", "NAME@NUMBER");
        user("cert revoke aging@1 --certificate %aging-1.pem");
        user("cert crl aging@1 --out %first.crl");
        assertContains(verdict("aging", "first.crl", "aging-1.pem"), "certificate revoked");
        assertEquals(
                0,
                user("cert crl aging --json --out %second.crl")
                        .json()
                        .get("entries")
                        .asInt());

        assertContains(user("key rotate aging").err(), "A retired key cannot sign a list");
        refused("cert crl aging@2", "retired");
        assertEquals("", user("key rotate aging").err());
    }

    private static void assertContains(String text, String part) {
        LineTest.assertContains(text, part);
    }
}
