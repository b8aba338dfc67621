// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands of a daily timer say when the set-up is incomplete. */
@Tag("slow")
class DailyChecksTest extends SealCommands {
    @Test
    void requiring_an_anchor_fails_without_one_and_while_one_cannot_be_read() throws IOException {
        operator.hasToken("demo");
        assertSays("no anchor confirms", run(16, "audit verify --require-anchor"));

        configureTwoAnchors();
        run(16, "audit anchor");
        run(0, "audit verify");
        assertSays("could not be read", run(16, "audit verify --require-anchor"));

        Files.createDirectory(folder.resolve("away"));
        run(0, "audit anchor");
        run(0, "audit verify --require-anchor");
    }

    @Test
    void a_log_without_the_required_anchor_is_not_reported_as_ok() {
        operator.hasToken("demo");
        assertSays("UNCONFIRMED: ", run(16, "audit verify --require-anchor"));
        assertSays(
                "\"ok\":false", run(16, "audit verify --require-anchor --json").replace(" ", ""));
        assertSays("\"ok\":true", run(0, "audit verify --json").replace(" ", ""));
    }

    @Test
    void with_anchors_the_doctor_reports_a_broken_one_and_the_verification_key() throws IOException {
        operator.hasToken("demo");
        assertFalse(operator.runs("doctor").out().contains("audit key"));

        configureTwoAnchors();
        String findings = operator.runs("doctor").out().replaceAll(" +", " ");
        assertSays("OK anchor", findings);
        assertSays("WARNING anchor", findings);
        assertSays("WARNING audit key", findings);
    }

    @Test
    void an_account_without_a_store_is_told_so_and_gets_none() throws IOException {
        Files.writeString(operator.configuration(), "mode = embedded");
        assertSays("does not exist", run(3, "audit verify"));
        assertFalse(Files.exists(folder.resolve(".local")));
    }

    @Test
    void a_backup_that_needs_approval_names_the_token() throws IOException {
        operator.hasToken("demo");
        govern(APPROVED_BACKUPS);
        assertSays("in the token \"demo\" (slot:0), approval is needed", run(17, "backup create @backup"));
    }

    private void configureTwoAnchors() throws IOException {
        Files.writeString(
                operator.configuration(),
                "audit.anchors = file:" + folder.resolve("notes") + " file:" + folder.resolve("away/notes"),
                StandardOpenOption.APPEND);
    }
}
