// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.token.PinGuard;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way out of a store that its log no longer vouches for. */
class StoreSalvageTest extends LineTest {
    private static final String SIGN = "key sign healthy --in %data --out %signature";

    @BeforeEach
    void makeKey() throws IOException {
        Files.writeString(folder.resolve("data"), "data");
        user("key generate --type ec:P-256 --label healthy");
    }

    @Test
    void keys_work_again_after_a_damaged_record() throws SQLException {
        sql("UPDATE audit SET record = x'00' WHERE seq = 3");
        assertContains(user(ExitCode.DAMAGED, SIGN).err(), "ferrohsm store salvage");

        assertEquals("[]", salvage(ExitCode.OK).json().get("differences").toString());
        assertUsable();
        assertContains(salvage(ExitCode.USAGE).err(), "is in use");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_other_keys_outlive_a_damaged_object_and_keep_their_rules(boolean afterRotation)
            throws IOException, SQLException {
        if (afterRotation) {
            run(ExitCode.OK, "seal rotate-root --yes");
        }
        govern();
        user("key generate --type aes:256 --label damaged");
        sql("UPDATE object SET sealed = x'00' WHERE position = (SELECT max(position) FROM object)");
        assertContains(user(ExitCode.DAMAGED, "key list").err(), "damaged-store.md");
        assertContains(run(ExitCode.DAMAGED, "backup create %refused").err(), "ferrohsm store salvage");

        assertContains(salvage(ExitCode.OK).out(), "was damaged, and has been left out");
        assertUsable();
        assertContains(user("key list" + salvaged()).out(), "healthy");
        assertContains(
                user(ExitCode.REFUSED, "key destroy healthy --yes" + salvaged()).err(), "kept");
    }

    @Test
    void backups_work_again_after_an_entry_that_the_log_does_not_know() throws IOException, SQLException {
        govern();
        sql("INSERT INTO entry SELECT scope, 'kept/stray', x'00' FROM entry WHERE name = 'pins'");
        assertContains(run(ExitCode.DAMAGED, "backup create %refused").err(), "damaged-store.md");

        assertContains(salvage(ExitCode.OK).out(), "PINs, logins or key records");
        assertUsable();
    }

    @Test
    void a_salvage_says_if_it_cannot_tell_which_keys_are_missing() throws IOException, SQLException {
        govern();
        sql("DELETE FROM object");
        sql("DELETE FROM entry WHERE name LIKE 'listing/%'");

        assertContains(salvage(ExitCode.OK).out(), "their names are NOT reserved");
    }

    @Test
    void a_salvage_does_not_free_a_token_from_its_policy() throws IOException, SQLException {
        govern();
        sql("DELETE FROM entry WHERE name LIKE 'governance/%'");
        sql("UPDATE audit SET record = x'00' WHERE seq = 3");

        assertContains(salvage(ExitCode.DAMAGED).err(), "would free its keys from their rules");
    }

    @Test
    void a_log_without_its_last_record_is_the_first_error_and_costs_no_tries() throws SQLException {
        run(ExitCode.OK, "backup create %checkpointed");
        sql("DELETE FROM audit WHERE seq = (SELECT max(seq) FROM audit)");
        assertContains(firstError(), "does not end where its head says");
        for (int i = 0; i <= PinGuard.DEFAULT_LIMIT; i++) {
            user(ExitCode.DAMAGED, SIGN);
        }

        salvage(ExitCode.OK);
        assertUsable();
    }

    @Test
    void the_doctor_names_a_damaged_record_before_the_last_checkpoint() throws SQLException {
        run(ExitCode.OK, "backup create %checkpointed");
        sql("UPDATE audit SET record = x'00' WHERE seq = 3");

        assertContains(firstError(), "record 3 has been changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE token SET sealed = x'00' WHERE slot = 1",
                "DELETE FROM token WHERE slot = 1",
                "DELETE FROM entry WHERE name = 'pins' AND scope = (SELECT id FROM token WHERE slot = 1)"
            })
    void an_unusable_token_replaces_no_backup_and_is_left_out_only_on_request(String damage) throws SQLException {
        operator.hasToken("second");
        sql(damage);
        assertContains(firstError(), "token");
        assertContains(run(ExitCode.DAMAGED, "backup create %refused").err(), "damaged-store.md");
        assertContains(salvage(ExitCode.DAMAGED).err(), "--partial");

        assertContains(
                run(ExitCode.OK, "store salvage --partial sqlite:" + folder.resolve("salvaged.db"))
                        .out(),
                "It has been left out");
        assertUsable();
    }

    @Test
    void a_damaged_record_of_a_value_stops_no_backup_and_frees_no_key() throws SQLException {
        user("key generate --type aes:256 --label stopped");
        copy("stopped", "copy");
        user("key suspend stopped");
        user("key generate --type aes:256 --label leaked");
        user("key compromise leaked --yes");
        List<String> before = keys("");
        sql("UPDATE entry SET value = x'00' WHERE name LIKE 'key/%'");
        assertContains(firstError(), "entry key/");
        run(ExitCode.OK, "backup create %accepted");

        assertContains(salvage(ExitCode.OK).out(), "are suspended");
        assertEquals(before, keys(salvaged()));
        user("key resume stopped" + salvaged());
        assertContains(keys(salvaged()).toString(), "stopped active");
        assertUsable();
    }

    @Test
    void a_change_does_not_hide_that_a_token_without_a_policy_has_lost_a_key() throws SQLException {
        sql("INSERT INTO entry SELECT scope, 'older', value FROM entry WHERE name = 'state'");
        user("key generate --type aes:256 --label lost");
        sql("DELETE FROM object WHERE position = (SELECT max(position) FROM object)");
        sql("DELETE FROM entry WHERE name = 'state'");
        sql("UPDATE entry SET name = 'state' WHERE name = 'older'");

        user(ExitCode.DAMAGED, "key generate --type aes:256 --label lost");
        assertContains(firstError(), "the state of its objects");
        user(SIGN);
    }

    /** What the doctor says first of a store that it does not also call good. */
    private String firstError() {
        List<String> errors = new ArrayList<>();
        operator.runs("doctor", "--json").json().forEach(finding -> {
            assertFalse(finding.toString().matches(".*, \\d+ tokens.*"), finding.toString());
            if (finding.get("status").asText().equals("ERROR")) {
                errors.add(finding.toString());
            }
        });
        return errors.stream().findFirst().orElse("no error");
    }

    private void govern() throws IOException {
        enact("""
                "rules": [{"name": "kept", "keys": {"labels": ["healthy"]}, "operations": ["destroy"], "effect": "deny"}]""");
    }

    private Outcome salvage(ExitCode exit) {
        return run(exit, "store salvage --json sqlite:" + folder.resolve("salvaged.db"));
    }

    private String salvaged() {
        return " --store sqlite:" + folder.resolve("salvaged.db");
    }

    private void assertUsable() {
        user(SIGN + salvaged());
        run(ExitCode.OK, "audit verify" + salvaged());
        run(ExitCode.OK, "backup create %backup" + salvaged());
    }

    private void sql(String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + operator.database());
                Statement sql = connection.createStatement()) {
            assertNotEquals(0, sql.executeUpdate(statement), statement);
        }
    }
}
