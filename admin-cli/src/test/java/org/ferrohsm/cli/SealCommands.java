// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import org.ferrohsm.core.governance.ApproverFiles;

/** An operator who types whole lines. */
abstract class SealCommands extends CliTest {
    static final String APPROVED_BACKUPS = ", \"backups\": \"approve\"";
    static final String SHARES = " --threshold 2 --share @a --share @b --share @c";

    /** Returns everything that the command printed; an at sign stands for the test's folder. */
    final String run(int expected, String line) {
        Operator.Outcome outcome = operator.runs(Arrays.stream(line.split(" ", -1))
                .map(word -> word.replace("@", folder + "/"))
                .toArray(String[]::new));
        assertEquals(expected, outcome.code(), line + ": " + outcome.out() + outcome.err());
        return outcome.out() + outcome.err();
    }

    /** Puts a policy in force whose only administrator is Olga, with further {@code terms} for the administration. */
    final void govern(String terms) throws IOException {
        Files.writeString(folder.resolve("policy"), """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 1}]%s}}
                """.formatted(terms));
        ApproverFiles.write(folder.resolve("olga"), Operator.NEXT);
        run(0, "approver enroll olga --group board --public @olga.pub --so-pin env:SO_PIN");
        approve(run(17, "policy apply @policy --so-pin env:SO_PIN"), " --file @policy");
        run(0, "policy apply @policy --so-pin env:SO_PIN");
    }

    final void approve(String refusal, String options) {
        String request = refusal.replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        run(0, "approval approve " + request + " --key @olga --passphrase env:NEXT --yes" + options);
    }

    static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
