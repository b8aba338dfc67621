// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ceremony and later changes of approvers, by what a new machine restores afterwards. */
@Tag("slow")
class CeremonyRunbookTest extends CliTest {
    private static final String POLICY = """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "board", "count": 1}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"],
                        "approvals": [{"group": "board", "count": 1}]}]}
            """;

    private RunbookReader reader;

    @BeforeEach
    void holdTheCeremony() throws IOException {
        Path safe = Files.createDirectory(folder.resolve("safe"));
        reader = new RunbookReader(operator, safe);
        reader.means(
                "policy.json",
                Files.writeString(folder.resolve("policy.json"), POLICY).toString());
        reader.means("first.backup", safe.resolve("newest.backup").toString());
        reader.means("first.log", safe.resolve("first.log").toString());
        reader.means("LABEL", "signer");
        reader.means("TAG", "release");
        reader.means("GROUP", "board");
        reader.means("USER", "uid:4711");
        reader.means("ID", "");
        reader.answers("approver keygen|approval approve", "--passphrase env:NEXT");
        reader.answers("approval approve", "--yes");
        reader.answers("approver (enroll|remove)|policy apply", "--so-pin env:SO_PIN");
        reader.answers("key generate|policy explain", "--pin env:PIN");
        reader.when(
                "moves `audit-LOG.key`",
                () -> reader.means("audit-LOG.key", operator.auditKey().toString()));
        approverIs("olga");
        reader.follow("ceremony.md", "before");
        reader.follow("ceremony.md", "the-ceremony");
    }

    @Test
    void a_new_machine_has_both_halves_of_the_key_and_its_policy() throws IOException {
        RunbookReader elsewhere = restoredElsewhere();

        assertEquals(
                List.of("signer", "signer"),
                elsewhere.runs("key list --json --pin env:PIN").json().findValuesAsText("label"));
        assertEquals(
                reader.runs("policy show --json").json(),
                elsewhere.runs("policy show --json").json());
    }

    @Test
    void a_new_machine_knows_an_approver_who_was_added() throws IOException {
        addPaul();

        assertEquals(List.of("olga", "paul"), approvers(restoredElsewhere()));
    }

    @Test
    void an_approver_who_was_lost_does_not_come_back() throws IOException {
        addPaul();
        reader.when("deny every open request", this::olgaApproves);

        reader.follow("approvers.md", "losing-one");

        assertEquals(List.of("olga"), approvers(restoredElsewhere()));
    }

    private void addPaul() {
        reader.when("runs the command again", this::olgaApproves);
        approverIs("paul");
        reader.follow("approvers.md", "adding-one-without-the-service");
    }

    private void olgaApproves() {
        reader.approvesAndRepeats("--key " + folder.resolve("olga.key"));
    }

    private void approverIs(String name) {
        reader.means("NAME", name);
        reader.means("NAME.key", folder.resolve(name + ".key").toString());
        reader.means("NAME.key.pub", folder.resolve(name + ".key.pub").toString());
    }

    private RunbookReader restoredElsewhere() throws IOException {
        RunbookReader elsewhere = reader.at(new Operator(Files.createDirectory(folder.resolve("second"))));
        elsewhere.follow("backup.md", "restore");
        return elsewhere;
    }

    private static List<String> approvers(RunbookReader reader) {
        return reader.runs("approver list --json").json().findValuesAsText("name");
    }
}
