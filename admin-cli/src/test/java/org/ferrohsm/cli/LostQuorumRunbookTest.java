// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runbook for a token whose approvers are gone, by what a new machine restores afterwards. */
@Tag("slow")
class LostQuorumRunbookTest extends SealCommands {
    @Test
    void a_new_machine_has_the_new_keys_and_can_change_its_seals() throws IOException {
        RunbookReader reader = new RunbookReader(operator, Files.createDirectory(folder.resolve("safe")));
        operator.hasToken("demo");
        operator.makesKey("aes:256", "old");
        reader.follow("backup.md", "once");
        govern(APPROVED_BACKUPS + ", \"except\": [\"initialise\"]");
        reader.means("OLD", "demo");
        reader.means("ID", "the request for a new user PIN");
        reader.when("Create another token", () -> {
            reader.runs("token init --label next");
            reader.runs("key generate --token next --type aes:256 --label new --pin env:PIN");
        });

        reader.follow("approvers.md", "a-quorum-can-no-longer-be-met");

        RunbookReader elsewhere = reader.at(new Operator(Files.createDirectory(folder.resolve("second"))));
        elsewhere.follow("backup.md", "restore");
        assertEquals(List.of("new"), labels(elsewhere, "next"));
        assertSays("\"erased\", 0 objects", elsewhere.runs("doctor").out());
        elsewhere.runs("seal add spare --type file");
    }

    private static List<String> labels(RunbookReader reader, String token) {
        return reader.runs("key list --json --pin env:PIN --token " + token)
                .json()
                .findValuesAsText("label");
    }
}
