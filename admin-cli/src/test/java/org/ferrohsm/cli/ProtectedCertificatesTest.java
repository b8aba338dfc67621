// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.List;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.call.CertificateTemplate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ApproverFiles;
import org.ferrohsm.core.governance.CertificateWording;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The certificates of protected keys, and the issuer of a CA's lists. */
@Tag("slow")
class ProtectedCertificatesTest extends LineTest {
    private static final String NAME =
            "CN=Example-Corporation-Issuing-CA-1,OU=Platform-Security,O=Example-Corporation,C=";
    private static final String CRL = "cert crl root --out %root.crl";

    private static String rule(String label, String operations, String group) {
        return """
                "rules": [{"name": "kept", "keys": {"labels": ["%s"]}, "operations": [%s],
                           "approvals": [{"group": "%s", "count": 1}]}]""".formatted(label, operations, group);
    }

    private void enactVersion2(String rules) throws IOException {
        enact(rule("unused", "\"sign\"", "board"));
        ApproverFiles.write(folder.resolve("sam"), Operator.NEXT);
        voted("approver enroll sam --group signers --public %sam.pub --so-pin env:SO_PIN");
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 2, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]}, %s}
                """.formatted(rules));
        voted("policy apply %policy --so-pin env:SO_PIN");
    }

    /** Returns what the approver has read. */
    private String voted(String line) {
        Outcome waiting = run(ExitCode.APPROVAL_NEEDED, line);
        String shown = shown(waiting);
        approve(waiting);
        run(ExitCode.OK, line);
        return shown;
    }

    private String shown(Outcome waiting) {
        return run(ExitCode.OK, "approval show " + request(waiting)).out();
    }

    private static String request(Outcome waiting) {
        return waiting.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
    }

    private void authority() {
        operator.makesKey("ec:P-256", "root");
        operator.makesKey("ec:P-256", "web");
        user("cert self-sign root --ca --subject " + NAME + "DK --out %forged.pem");
        user("cert self-sign root --ca --subject " + NAME + "DE --out %root.pem");
        user("cert sign root --for web --name web.example --out %web.pem");
    }

    @Test
    void the_first_certificate_and_its_removal_need_votes_on_what_it_says() throws IOException {
        authority();
        user("cert destroy web --yes");
        enactVersion2(rule("web", "\"sign\"", "board"));

        String shown = voted("cert import %web.pem --pin env:PIN");
        assertContains(shown, "also named \"web.example\"");
        assertContains(shown.replaceAll("\\s", ""), NAME + "DE");
        assertContains(voted("cert destroy web --yes --pin env:PIN"), "remove, for the key \"web\"");
    }

    @Test
    void a_program_cannot_store_shadow_relabel_or_destroy_a_certificate_or_its_issuer_alone() throws Exception {
        authority();
        enactVersion2(rule("web", "\"sign\"", "board"));
        Template shadow = CertificateTemplate.of(certificate("web.pem"), new byte[0], "other");
        Template issuer = CertificateTemplate.of(certificate("root.pem"), new byte[0], "newer");
        Template unrelated = CertificateTemplate.of(certificate("forged.pem"), new byte[0], "unrelated");
        Template label = Template.builder().put(Cka.CKA_LABEL, "moved").build();
        Template serial = Template.builder()
                .put(Cka.CKA_SERIAL_NUMBER, new byte[] {2, 1, 1})
                .build();

        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            Session session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin);
            for (String name : List.of("web", "root")) {
                long stored = session.search(Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                        .put(Cka.CKA_LABEL, name)
                        .build())[0];
                assertWaits(() -> session.change(stored, name.equals("root") ? label : serial));
                assertWaits(() -> session.copy(stored, name.equals("root") ? label : serial));
                assertWaits(() -> session.destroy(stored));
            }
            assertWaits(() -> session.create(issuer));
            assertWaits(() -> hsm.admin().keys().importObjects(session.handle(), List.of(shadow)));
            session.create(unrelated);

            approve(new Outcome(0, "", assertWaits(() -> session.create(shadow))));
            session.create(shadow);
            assertWaits(() -> session.create(shadow));
        }
    }

    private static String assertWaits(Executable call) {
        HsmException refusal = assertThrows(HsmException.class, call);
        assertEquals(Fault.FUNCTION_REJECTED, refusal.fault());
        assertNotNull(refusal.request(), refusal::toString);
        assertContains(String.valueOf(refusal.getMessage()), "ferrohsm cert import --wait");
        return String.valueOf(refusal.getMessage());
    }

    private X509Certificate certificate(String file) throws IOException {
        return CertificateWording.parse(Files.readAllBytes(folder.resolve(file)))
                .orElseThrow();
    }

    @Test
    void one_vote_signs_and_stores_a_certificate_but_does_not_bring_an_earlier_one_back() throws IOException {
        authority();
        enactVersion2(rule("root", "\"sign\", \"destroy\"", "board"));

        assertContains(
                voted("cert self-sign root --ca --subject Next --out %next.pem --pin env:PIN"),
                "a certificate of the CA \"CN=Next\"");
        run(ExitCode.OK, "cert export root --out %stored.pem");
        assertEquals(certificate("next.pem"), certificate("stored.pem"));
        user(ExitCode.APPROVAL_NEEDED, "cert import %root.pem");
    }

    @Test
    void a_protected_key_that_signs_freely_gets_its_openpgp_certificate_only_with_votes() throws IOException {
        operator.makesKey("ec:P-256", "root");
        enactVersion2(rule("root", "\"destroy\"", "board"));

        assertContains(voted("key export root --format openpgp --user-id Acme --pin env:PIN"), "as \"Acme\"");
    }

    @Test
    void the_votes_of_signers_do_not_count_for_the_administration() throws IOException {
        authority();
        enactVersion2(rule("root", "\"sign\"", "signers"));
        String renew = "cert self-sign root --ca --subject Next --out %next.pem --pin env:PIN";

        run(
                ExitCode.OK,
                "approval approve " + request(run(ExitCode.APPROVAL_NEEDED, renew))
                        + " --key %sam --passphrase env:NEXT --yes");
        assertContains(voted(renew), "store, for the key \"root\"");
    }

    @Test
    void a_swapped_certificate_gives_no_list_until_the_administration_has_seen_both_names() throws IOException {
        authority();
        enact("\"certificate\"", rule("root", "\"sign\"", "board"));
        user("cert revoke root --certificate %web.pem");
        user("cert import %forged.pem");

        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, CRL);
        assertContains(waiting.err(), "import the earlier certificate");
        String shown = shown(waiting).replaceAll("\\s", "");
        assertContains(shown, "from\"" + NAME + "DE\"");
        assertContains(shown, "to\"" + NAME + "DK\"");

        user("cert import %root.pem");
        assertContains(voted(CRL + " --pin env:PIN").replaceAll("\\s", ""), "listof\"" + NAME + "DE\"");
        user("cert import %forged.pem");
        approve(user(ExitCode.APPROVAL_NEEDED, CRL));
        assertContains(voted(CRL + " --pin env:PIN").replaceAll("\\s", ""), "listof\"" + NAME + "DK\"");
    }

    @Test
    void another_key_identifier_is_another_issuer() throws Exception {
        authority();
        user("key export root --out %root.pub");
        Script.run(folder, """
                openssl genpkey -algorithm ed25519 -out other.key
                printf 'basicConstraints=CA:true\\nsubjectKeyIdentifier=0102\\nauthorityKeyIdentifier=none\\n' > extensions
                openssl x509 -in root.pem -key other.key -force_pubkey root.pub -clrext -extfile extensions -out twin.pem
                """);
        enact(rule("unused", "\"sign\"", "board"));
        user("cert import %twin.pem");

        assertContains(shown(user(ExitCode.APPROVAL_NEEDED, CRL)), "identifier \"0102\"");
    }
}
