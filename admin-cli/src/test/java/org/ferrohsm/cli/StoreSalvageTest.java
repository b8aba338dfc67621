// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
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
    void under_version_2_the_other_keys_outlive_a_damaged_object_and_keep_their_rules(boolean afterRotation)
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
    void under_version_2_backups_work_again_after_an_entry_that_the_log_does_not_know()
            throws IOException, SQLException {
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

    private void govern() throws IOException {
        enact("""
                "rules": [{"name": "kept", "keys": {"labels": ["healthy"]}, "operations": ["destroy"], "effect": "deny"}]""");
        run(ExitCode.OK, "policy upgrade --out %second");
        approve(run(ExitCode.APPROVAL_NEEDED, "policy apply %second --so-pin env:SO_PIN"));
        run(ExitCode.OK, "policy apply %second --so-pin env:SO_PIN");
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
