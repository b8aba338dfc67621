// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.PemText;
import org.junit.jupiter.api.Test;

/** A CA whose key signs only with approval. */
class CertApprovalTest extends LineTest {
    @Test
    void the_repeated_command_signs_the_certificate_that_was_approved() throws IOException {
        operator.makesKey("ec:P-256", "root", "--tags", "ca");
        operator.makesKey("ec:P-256", "web");
        enact("""
                "rules": [{"name": "ca", "keys": {"tags": ["ca"]}, "operations": ["sign"],
                           "approvals": [{"group": "board", "count": 1}]}]""");
        String root = "cert self-sign root --ca --subject Root --days 30 --out %root.pem";
        approve(user(ExitCode.APPROVAL_NEEDED, root));
        user(root);

        String sign = "cert sign root --for web --name web.example";
        assertContains(user(ExitCode.APPROVAL_NEEDED, sign).err(), "add --out FILE or --wait");

        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, sign + " --out %web.pem");
        String request = waiting.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        run(
                ExitCode.OK,
                "approval approve " + request + " --file %web.pem.unsigned --key %olga --passphrase env:NEXT --yes");
        assertContains(
                user(ExitCode.USAGE, sign + ",other.example --out %web.pem").err(), "with other options");
        user(sign + " --out %web.pem");

        assertEquals(
                "web.pem: OK\n", new OpenSsl(folder).run("verify", "-x509_strict", "-CAfile", "root.pem", "web.pem"));
        assertFalse(Files.exists(folder.resolve("web.pem.unsigned")));
    }

    @Test
    void a_renewal_ends_although_replacing_the_certificate_needs_a_second_approval() throws IOException {
        operator.makesKey("ec:P-256", "root");
        operator.makesKey("ec:P-256", "web");
        user("cert self-sign root --ca --subject Root --days 30 --out %old.pem");
        user("cert sign root --for web --name web.example --days 9 --out %first.pem");
        enact("\"certificate\"", """
                "rules": [{"name": "ca", "keys": {"labels": ["root", "web"]}, "operations": ["sign", "destroy"],
                           "approvals": [{"group": "board", "count": 1}]}]""");
        Path out = folder.resolve("new.pem");
        for (Map.Entry<String, String> renewal : List.of(
                Map.entry("root", "cert self-sign root --ca --subject Root --days 900"),
                Map.entry("web", "cert sign root --for web --name web.example"))) {
            String line = renewal.getValue() + " --out %new.pem";
            approve(user(ExitCode.APPROVAL_NEEDED, line));
            Outcome signed = user(ExitCode.APPROVAL_NEEDED, line);
            assertContains(signed.err(), "storing it with its key needs approval");
            approve(signed);

            String certificate = Files.readString(out);
            byte[] damaged = PemText.certificates(Files.readAllBytes(out), "").get(0);
            damaged[damaged.length - 1] ^= 1;
            for (String other :
                    List.of(Files.readString(folder.resolve("old.pem")), PemText.write("CERTIFICATE", damaged))) {
                Files.writeString(out, other);
                assertContains(user(ExitCode.USAGE, line).err(), "is not the certificate in");
            }
            Files.writeString(out, certificate);
            user(line);
            assertEquals(certificate, Files.readString(export(renewal.getKey())));
            assertFalse(Files.exists(folder.resolve("new.pem.unsigned")));
            Files.delete(out);
        }
    }

    private Path export(String label) {
        run(ExitCode.OK, "cert export " + label + " --out %" + label + ".stored");
        return folder.resolve(label + ".stored");
    }
}
