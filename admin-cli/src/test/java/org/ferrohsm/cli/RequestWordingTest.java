// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request says what it does. */
@Tag("slow")
class RequestWordingTest extends LineTest {
    private static final String SO = " --so-pin env:SO_PIN";

    @BeforeEach
    void govern() throws IOException {
        operator.makesKey("ec:P-256", "release");
        user("cert self-sign release --subject Release");
        enact("""
                "rules": [{"name": "stays", "keys": {"labels": ["release"]}, "operations": ["destroy"],
                           "approvals": [{"group": "board", "count": 1}]}]""");
    }

    /** Returns the fingerprint that its owner sees. */
    private String keygen(String file) {
        String out = run(ExitCode.OK, "approver keygen %" + file + " --passphrase env:NEXT")
                .out();
        return out.replaceFirst("(?s).*fingerprint is ([0-9a-f ]{29})\\..*", "$1");
    }

    @Test
    void replacing_an_approver_names_both_keys_by_the_fingerprints_that_their_owner_saw() {
        String olga = run(ExitCode.OK, "approver list --json")
                .json()
                .at("/0/fingerprint")
                .asText();
        String next = keygen("next");
        run(ExitCode.APPROVAL_NEEDED, "approver enroll olga --group board --public %next.pub" + SO);

        assertContains(
                run(ExitCode.OK, "approval list --json").out(),
                "key file " + next + ", in place of olga's key file " + olga + ", which no longer counts");
        assertContains(run(ExitCode.OK, "approver list").out(), olga);
    }

    @Test
    void the_review_of_a_restore_names_who_restored_and_what_is_unknown_and_never_expires() {
        run(ExitCode.OK, "backup create %all.backup");
        String store = " --store sqlite:" + folder.resolve("restored.db");
        run(ExitCode.OK, "backup restore %all.backup" + store);

        String list = run(ExitCode.OK, "approval list" + store).out();
        assertContains(list, "never");
        String id = run(ExitCode.OK, "approval list --json" + store)
                .json()
                .at("/0/id")
                .asText();
        String shown = run(ExitCode.OK, "approval show " + id + store).out();
        assertTrue(shown.startsWith("Review the restore to the state of "), shown);
        assertContains(shown, "Restored by " + System.getProperty("user.name") + ",");
        assertContains(shown, "Unknown No continuous backup was read");
        assertFalse((list + shown).contains("uid:") || shown.contains("days"), list + shown);
    }

    @Test
    void destroying_a_certificate_is_not_called_destroying_the_key() {
        user(ExitCode.APPROVAL_NEEDED, "cert destroy release --yes");

        assertContains(run(ExitCode.OK, "approval list --json").out(), "destroy the certificate");
        String told = run(ExitCode.OK, "audit show --kind requests --tail 1").out();
        assertTrue(told.contains("asked to destroy the certificate release"), told);
    }
}
