// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.ferrohsm.store.fixture.PostgresServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each runbook ends in the same way: a new machine restores the newest backup from the safe, and has the state of today. */
@Tag("slow")
class RunbookTest {
    @TempDir
    Path folder;

    private Operator operator;
    private RunbookReader reader;

    @BeforeEach
    void begin() throws IOException {
        operator = operatorAt("first");
        reader = new RunbookReader(operator, Files.createDirectory(folder.resolve("safe")));
        operator.hasToken("demo");
        reader.runs("key generate --type aes:256 --label known --pin env:PIN");
        reader.runs("client add app --owner ann --allow encrypt --keys * --so-pin env:SO_PIN");
        reader.follow("backup.md", "once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a key file", "shares"})
    void after_a_theft_nothing_that_the_thief_knows_comes_back(String stolen) throws IOException {
        reader.replaces(stolen, stolen.equals("shares") ? sealWithShares() : "default");
        reader.when("Change all PINs", this::changeEverything);

        reader.follow("lost-seal.md", "a-seal-was-stolen");

        assertHasTheChanges(reader);
        assertHasTheChanges(restoredElsewhere());
        Operator thief = operatorAt("thief");
        Files.copy(
                operator.folder().resolve("seal.key"),
                thief.folder().resolve("seal.key"),
                StandardCopyOption.COPY_ATTRIBUTES);
        assertEquals(
                13,
                thief.runs(
                                "backup",
                                "restore",
                                folder.resolve("safe/newest.backup").toString())
                        .code());
    }

    @Test
    void a_key_file_that_is_lost_with_its_copies_is_replaced_by_one_that_is_in_the_safe() throws IOException {
        reader.runs("seal add paper --threshold 2 --share A --share B");
        changeEverything();
        Files.delete(operator.folder().resolve("seal.key"));
        reader.replaces("a key file", "default");

        reader.follow("lost-seal.md", "replacing-the-seal");

        reader.losesShares();
        assertHasTheChanges(restoredElsewhere());
    }

    @Test
    void a_database_that_accepts_a_loss_is_backed_up_and_restored_with_nothing_but_shares() throws IOException {
        sealWithShares();
        changeEverything();
        String earlier = PostgresServer.shared().newStore();
        operator.succeeds("store", "copy", earlier);
        String configuration = Files.readString(operator.configuration());
        Path salvage = Files.writeString(
                folder.resolve("salvage.conf"),
                configuration.replaceFirst("store = .*", "store = " + earlier + "&accept-loss=true"));
        Files.writeString(
                operator.configuration(),
                configuration.replaceFirst(
                        "store = .*", "store = " + PostgresServer.shared().newStore()));

        reader.runs("backup create FILE --config " + salvage);
        reader.means("ROLE", "owner");
        reader.follow("lost-database.md", "only-a-backup-is-left");

        assertHasTheChanges(reader);
        assertHasTheChanges(restoredElsewhere());
    }

    @Test
    void an_issuer_that_replaces_a_shared_secret_is_in_the_backup() throws IOException {
        reader.answers("issuer create|client (add|token)", "--so-pin env:SO_PIN");

        reader.follow("shared-jwt-secret.md", "replacing-the-secret");

        RunbookReader elsewhere = restoredElsewhere();
        assertEquals(1, elsewhere.runs("issuer list --json").json().size());
        assertEquals(2, elsewhere.runs("client list --json").json().size());
    }

    @Test
    void after_a_restore_the_old_anchor_confirms_the_new_log() throws IOException {
        Operator second = operatorAt("second");
        for (Operator each : List.of(operator, second)) {
            Files.writeString(
                    each.configuration(), "audit.anchors = file:" + folder.resolve("notes"), StandardOpenOption.APPEND);
        }
        reader.runs("audit anchor");

        reader.at(second).follow("backup.md", "restore");

        Operator.Outcome verified = second.runs("audit", "verify", "--require-anchor");
        assertEquals(0, verified.code(), verified.out() + verified.err());
    }

    private String sealWithShares() {
        reader.runs("seal add paper --threshold 2 --share A --share B --share C");
        reader.runs("seal remove default");
        return "paper";
    }

    private void changeEverything() {
        reader.runs("token set-pin --pin env:PIN --new-pin env:NEXT");
        reader.runs("key destroy known --yes --pin env:NEXT");
        reader.runs("key generate --type aes:256 --label replacement --pin env:NEXT");
        reader.runs("client remove app --so-pin env:SO_PIN");
    }

    private RunbookReader restoredElsewhere() throws IOException {
        RunbookReader elsewhere = reader.at(operatorAt("second"));
        elsewhere.follow("backup.md", "restore");
        return elsewhere;
    }

    private static void assertHasTheChanges(RunbookReader reader) {
        assertEquals(
                List.of("replacement"),
                reader.runs("key list --json --pin env:NEXT").json().findValuesAsText("label"));
        assertEquals(0, reader.runs("client list --json").json().size());
    }

    private Operator operatorAt(String machine) throws IOException {
        return new Operator(Files.createDirectory(folder.resolve(machine)));
    }
}
