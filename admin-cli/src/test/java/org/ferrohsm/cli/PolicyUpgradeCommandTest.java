// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.MigratedPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From version 1 of the policy to the current one, with the usual vote. */
@Tag("slow")
class PolicyUpgradeCommandTest extends ApplyFixture {
    private static final String UPGRADED = POLICY.replace("\"version\": 1", "\"version\": 2");
    private static final String OUTDATED = POLICY.replace("policy\": 3", "policy\": 1")
            .replace("\"count\": 2}]},", "\"count\": 2}], \"operations\": [\"rotate\"]},");

    private void setUpAsMigrated() throws IOException {
        setUp();
        Files.writeString(folder.resolve("policy.json"), OUTDATED);
        try (HsmRuntime hsm = HsmRuntime.open(HsmConfig.load(operator.environment()))) {
            MigratedPolicy.put(hsm, 0, OUTDATED);
        }
    }

    @Test
    void the_policy_of_a_file_for_apply_is_upgraded_in_place_and_approvers_see_the_format() throws IOException {
        setUpAsMigrated();
        assertTrue(exits(0, APPLY).out().contains("Nothing to change"));
        String said = exits(0, "policy upgrade @/ferrohsm.json").out();
        assertTrue(said.contains("setting a PIN (\"pin\")") && said.contains("ferrohsm apply"), said);
        assertEquals(UPGRADED, Files.readString(folder.resolve("policy.json")));
        assertTrue(change("").stream().anyMatch(line -> line.startsWith("~ format: version 1 → 3")));
        assertTrue(exits(0, "policy upgrade @/ferrohsm.json").out().contains("nothing to upgrade"));
        assertEquals(UPGRADED, Files.readString(folder.resolve("policy.json")));
    }

    @Test
    void the_policy_in_force_is_upgraded_into_a_new_file() throws IOException {
        setUpAsMigrated();
        exits(0, "policy upgrade --out @/new.json");
        assertEquals(UPGRADED, Files.readString(folder.resolve("new.json")));
        exits(17, "policy apply @/new.json" + SO);
        approve();
        exits(0, "policy apply @/new.json" + SO);
        assertTrue(exits(2, APPLY).err().contains("higher version"));
    }

    @Test
    void a_first_change_is_refused_before_the_vote_if_something_stands_under_a_keys_name() throws IOException {
        operator.hasToken("acme");
        Files.writeString(folder.resolve("policy.json"), UPGRADED);
        exits(0, "key generate --type ec:P-256 --label release@40" + USER);
        String refusal = exits(8, APPLY).err();
        assertTrue(refusal.contains("\"release@40\" does not belong to the key \"release\""), refusal);
        exits(0, "key destroy --label release@40 --yes" + USER);
        change("");
    }
}
