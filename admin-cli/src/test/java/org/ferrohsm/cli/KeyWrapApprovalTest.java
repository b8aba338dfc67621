// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.family.PublicKeyFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** An operator with both PINs, and keys that the policy lets out only with approval. */
@Tag("slow")
class KeyWrapApprovalTest extends LineTest {
    private static final String WRAP = "key wrap orders --for cloud --format aws --out %wrapped";

    /** Imports and trusts a new public key, and returns its SHA-256 as OpenSSL computes it, in groups. */
    private String trustedKey(String label) throws Exception {
        Script.run(folder, "openssl genrsa 2048 | openssl pkey -pubout -outform der -out %s.der".formatted(label));
        user("key import %" + label + ".der");
        String trust = "key trust --label " + label + " --so-pin env:SO_PIN --yes";
        if (Files.exists(folder.resolve("policy"))) {
            approve(run(ExitCode.APPROVAL_NEEDED, trust));
        }
        run(ExitCode.OK, trust);
        return new OpenSsl(folder)
                .run("dgst", "-sha256", "-r", label + ".der")
                .substring(0, 64)
                .replaceAll("(.{8})(?=.)", "$1 ");
    }

    private void govern(String terms) throws IOException {
        operator.makesKey("aes:256", "orders", "--exportable", "--tags", "data");
        operator.makesKey("aes:256", "salaries", "--exportable", "--tags", "data");
        enact("""
                "rules": [{"name": "out", "keys": {"tags": ["data"]}, "operations": ["export"],
                           "approvals": [{"group": "board", "count": 1}]%s}]""".formatted(terms));
    }

    private String shown(Outcome waiting) {
        return run(ExitCode.OK, "approval show " + waiting.err().replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1"))
                .out();
    }

    @Test
    void one_approval_lets_one_key_out_once_for_the_public_key_that_approvers_saw() throws Exception {
        govern("");
        String fingerprint = trustedKey("cloud");
        trustedKey("mine");
        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, WRAP);
        assertContains(shown(waiting), "whose SHA-256 is " + fingerprint);
        assertFalse(Files.exists(folder.resolve("wrapped")));
        approve(waiting);

        user(ExitCode.APPROVAL_NEEDED, WRAP.replace("cloud", "mine"));
        user(ExitCode.APPROVAL_NEEDED, WRAP.replace("orders", "salaries"));
        user(WRAP);
        user(ExitCode.APPROVAL_NEEDED, WRAP + "2");
        String log = run(ExitCode.OK, "audit show --kind main").out();
        assertContains(log, "changed the public key of cloud: \"trust it\", approved by olga");
        assertContains(log, "wrapped a key (orders) with the public key of cloud");
    }

    @Test
    void approvers_are_told_that_a_new_version_is_exportable() throws Exception {
        operator.makesKey("aes:256", "cards", "--tags", "data");
        govern("");

        String generate = "key generate --type aes:256 --label cards --tags data --yes";
        assertContains(
                shown(user(ExitCode.APPROVAL_NEEDED, generate + " --exportable")), "generated as exportable with");
        assertContains(shown(user(ExitCode.APPROVAL_NEEDED, generate)), "generated with");
    }

    @Test
    void another_public_key_under_the_same_label_does_not_get_the_approval() throws Exception {
        govern("");
        trustedKey("cloud");
        approve(user(ExitCode.APPROVAL_NEEDED, WRAP));

        user("key destroy cloud --yes");
        String swapped = trustedKey("cloud");

        assertContains(shown(user(ExitCode.APPROVAL_NEEDED, WRAP)), swapped);
    }

    @Test
    void an_activation_lets_out_only_the_key_that_approvers_saw() throws Exception {
        govern(", \"activation\": {\"uses\": 5}");
        String fingerprint = trustedKey("cloud");
        Outcome waiting = user(ExitCode.APPROVAL_NEEDED, WRAP);
        approve(waiting);

        user(ExitCode.APPROVAL_NEEDED, WRAP.replace("orders", "salaries"));
        user(WRAP);
        assertContains(shown(waiting), "\"orders\"");
        assertContains(shown(waiting), fingerprint);
    }

    @Test
    void a_public_key_cannot_show_the_fingerprint_of_another() throws Exception {
        trustedKey("cloud");
        trustedKey("mine");
        byte[] cloud = Files.readAllBytes(folder.resolve("cloud.der"));
        Template mine = PublicKeyFile.template(Files.readAllBytes(folder.resolve("mine.der"))).toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .build();
        Template claim = Template.builder().put(Cka.CKA_PUBLIC_KEY_INFO, cloud).build();
        try (Hsm hsm = Hsm.open(HsmConfig.load(operator.environment()));
                SecretBytes pin = TestTokens.pin(Operator.PIN)) {
            Session session = hsm.login(hsm.tokens().get(0), Cku.CKU_USER, pin);
            long own = session.create(
                    mine.toBuilder().put(Cka.CKA_PUBLIC_KEY_INFO, cloud).build());
            assertArrayEquals(
                    Files.readAllBytes(folder.resolve("mine.der")),
                    StoredKey.read(session, own).publicKeyInfo());
            for (Executable forgery :
                    List.<Executable>of(() -> session.change(own, claim), () -> session.copy(own, claim))) {
                assertEquals(
                        ExitCode.REFUSED,
                        ExitCode.of(assertThrows(HsmException.class, forgery).fault()));
            }
        }
    }
}
