// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.CRL;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.bouncycastle.asn1.x509.TBSCertList;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.AuthorityOperations.Issued;
import org.ferrohsm.core.admin.AuthorityOperations.RevocationReason;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The revocation lists of a CA whose key signs only with approval. */
@Tag("slow")
class CrlApprovalTest extends LineTest {
    private static final String CRL = "cert crl root --out %root.crl";

    private void authority(String terms) throws IOException {
        operator.makesKey("ec:P-256", "root");
        operator.makesKey("ec:P-256", "web");
        user("cert self-sign root --ca --subject Root --out %root.pem");
        for (String name : List.of("ann", "bob")) {
            user("cert sign root --for web --purpose client --subject " + name + " --out %" + name + ".pem");
        }
        enact("""
                "rules": [{"name": "ca", "keys": {"labels": ["root"]}, "operations": ["sign"],
                           "approvals": [{"group": "board", "count": 1}]%s}]""".formatted(terms));
        user("cert revoke root --certificate %ann.pem --reason key-compromise");
    }

    private String shown(Outcome waiting, String options) {
        String request = waiting.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        return run(ExitCode.OK, "approval show " + request + options).out();
    }

    private int listsSigned() {
        return operator.records("--operation", "CRL_UPDATE").size();
    }

    @Test
    void one_round_of_votes_gives_the_one_list_whose_new_entries_were_shown() throws IOException {
        authority("");
        assertContains(user(ExitCode.APPROVAL_NEEDED, "cert crl root").err(), "add --out FILE or --wait");
        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, CRL);
        String shown = shown(waiting, " --file %root.crl.unsigned");
        assertContains(shown, "Sign a revocation list of \"CN=Root\" with the key \"root\"");
        assertContains(shown, "keeps 0 entries and adds 1: \"CN=ann\" (serial");
        assertContains(shown, "key-compromise");
        byte[] unsigned = Files.readAllBytes(folder.resolve("root.crl.unsigned"));

        user(ExitCode.APPROVAL_NEEDED, CRL);
        approve(waiting);
        user(CRL);

        byte[] list = PemText.content(Files.readAllBytes(folder.resolve("root.crl")), "", "X509 CRL");
        assertTrue(HexFormat.of().formatHex(list).contains(HexFormat.of().formatHex(unsigned)));
        assertFalse(Files.exists(folder.resolve("root.crl.unsigned")));
        assertContains(shown(user(ExitCode.APPROVAL_NEEDED, CRL), ""), "keeps 1 entry and adds none");
        assertEquals(1, listsSigned());
    }

    @Test
    void a_revocation_after_the_votes_does_not_get_into_the_approved_list() throws IOException {
        authority("");
        approve(user(ExitCode.APPROVAL_NEEDED, CRL));
        user("cert revoke root --certificate %bob.pem");

        Outcome again = user(ExitCode.APPROVAL_NEEDED, CRL);

        assertContains(again.err(), "Its approval does not fit the new one");
        assertContains(shown(again, ""), "\"CN=bob\"");
        assertEquals(0, listsSigned());
    }

    @Test
    void a_changed_unsigned_list_is_neither_signed_nor_shown_unless_it_says_what_the_token_would() throws IOException {
        authority("");
        approve(user(ExitCode.APPROVAL_NEEDED, CRL));
        byte[] approved = Files.readAllBytes(folder.resolve("root.crl.unsigned"));
        UUID key = UUID.fromString(
                user("key show root --json").json().findValuesAsText("uniqueId").get(0));

        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            long session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin).handle();
            AuthorityOperations operations = hsm.admin().authorities();
            for (int at = 0; at < approved.length; at++) {
                byte[] changed = approved.clone();
                changed[at] ^= 1;
                HsmException refusal = assertThrows(HsmException.class, () -> operations.sign(session, key, changed));
                if (refusal.request() == null) {
                    assertEquals(Fault.OPERATION_ACTIVE, refusal.fault(), refusal::toString);
                } else {
                    // Another hash, validity or millisecond makes a true list, which needs its own votes.
                    assertEquals(statement(approved), statement(changed));
                }
            }
            operations.sign(session, key, approved);
        }
        assertEquals(1, listsSigned());
    }

    private static List<Object> statement(byte[] unsigned) {
        TBSCertList list = TBSCertList.getInstance(unsigned);
        return List.of(list.getIssuer(), List.of(list.getRevokedCertificates()));
    }

    @Test
    void a_command_that_waits_signs_after_one_vote() throws IOException {
        authority("");
        Outcome signed = Voter.watching(operator, "cert crl root --out @/root.crl --wait --pin env:PIN", remark -> {
            if (remark.contains("Waiting for")) {
                approve(new Outcome(0, "", remark.replace("approval approve", "request")));
            }
        });
        assertEquals(0, signed.code(), signed.toString());
        assertEquals(1, listsSigned());
    }

    @Test
    void a_request_says_how_many_new_entries_it_does_not_name() throws Exception {
        Script.run(folder, """
                openssl req -x509 -newkey ed25519 -nodes -keyout ca.key -out ca.pem -subj /CN=ca
                openssl req -new -newkey ed25519 -nodes -keyout web.key -out web.csr -subj /CN=web
                for n in $(seq 52); do openssl x509 -req -in web.csr -CA ca.pem -CAkey ca.key -set_serial $n -outform der -out $n.der; done
                cat ca.key ca.pem > root.pem
                """);
        user("key import %root.pem");
        enact("""
                "rules": [{"name": "ca", "keys": {"labels": ["root"]}, "operations": ["sign"],
                           "approvals": [{"group": "board", "count": 1}]}]""");
        UUID key = UUID.fromString(
                user("key show root --json").json().findValuesAsText("uniqueId").get(0));
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            long session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin).handle();
            AuthorityOperations operations = hsm.admin().authorities();
            for (int n = 1; n <= 52; n++) {
                Issued issued = operations.register(session, key, Files.readAllBytes(folder.resolve(n + ".der")));
                operations.revoke(session, key, issued.serialNumber(), RevocationReason.SUPERSEDED);
            }
        }

        String shown = shown(user(ExitCode.APPROVAL_NEEDED, CRL), "");

        assertContains(shown, "adds 52: \"CN=web\" (serial 1, superseded)");
        assertContains(shown, "(serial 32, superseded), and 2 NOT SHOWN here");
    }

    @Test
    void an_activation_is_not_shown_as_one_list() throws IOException {
        authority(", \"activation\": {\"uses\": 5}");
        String shown = shown(user(ExitCode.APPROVAL_NEEDED, CRL), "");
        assertContains(shown, "Sign any data, up to 5 times");
        assertFalse(shown.contains("revocation list"), shown);
    }

    @Test
    void taking_a_revocation_back_needs_the_administration() throws IOException {
        authority("");
        String undo = "cert revoke root --certificate %ann.pem --undo";
        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, undo);
        assertContains(shown(waiting, ""), "Take back the revocation of \"CN=ann\"");
        assertEquals(1, user("cert issued root --revoked --json").json().size());

        approve(waiting);
        user(undo);
        assertEquals(0, user("cert issued root --revoked --json").json().size());
    }

    @Test
    void lists_omit_ended_certificates_only_once_the_administration_has_approved_a_date() throws Exception {
        Script.run(folder, """
                openssl req -x509 -newkey ed25519 -nodes -keyout ca.key -out ca.pem -subj /CN=ca
                openssl req -new -newkey ed25519 -nodes -keyout web.key -out web.csr -subj /CN=web
                openssl x509 -req -in web.csr -CA ca.pem -CAkey ca.key -set_serial 1 -days -1 -out ended.pem
                openssl x509 -req -in web.csr -CA ca.pem -CAkey ca.key -set_serial 2 -days 30 -out valid.pem
                cat ca.key ca.pem > root.pem
                """);
        user("key import %root.pem");
        enact("""
                "rules": [{"name": "other", "keys": {"labels": ["other"]}, "operations": ["sign"], "effect": "deny"}]""");
        user("cert revoke root --certificate %ended.pem --reason key-compromise");
        user("cert revoke root --certificate %valid.pem");
        String omit = " --omit-ended-before " + LocalDate.now(ZoneOffset.UTC);
        assertContains(user(CRL + omit).err(), "Nothing more is omitted");
        assertEquals(2, entries(CRL));
        Files.copy(folder.resolve("root.crl"), folder.resolve("full.crl"));
        user(ExitCode.USAGE, CRL + " --omit-ended-before 2999-01-01");

        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, CRL + omit);
        assertContains(shown(waiting, "").replaceAll("\\s+", " "), "omit 1 revoked certificate that ended before");
        assertEquals(2, entries(CRL));
        approve(waiting);

        assertEquals(1, entries(CRL + omit));
        assertEquals(1, entries(CRL + omit + " --previous %full.crl"));
        assertEquals(2, user("cert issued root --revoked --json").json().size());
        assertContains(user("cert revoke root --serial 1").out(), "with the reason key-compromise");
        assertEquals(1, entries(CRL));
    }

    private int entries(String command) {
        return user(command + " --json").json().get("entries").asInt();
    }
}
