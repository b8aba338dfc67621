// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.junit.jupiter.api.Test;

class PolicyUpgradeTest {
    private static final String QUORUM = "\"approvals\": [{\"group\": \"admins\", \"count\": 2}]";
    private static final String TEXT = """
            {
              "description": "Ünïcode, and \\"version\\": 7",
              "ferrohsm-policy" : %d,
              "administration": {
                %s
              },
              "rules": [{"name": "a", "keys": {"tags": ["a"]}, "operations": ["sign"]}],
              "default": "allow", "version":%d
            }
            """;

    @Test
    void only_the_format_the_version_and_the_list_change() {
        String expected = TEXT.formatted(3, QUORUM, 10);
        assertEquals(expected, upgraded(QUORUM, 9));
        assertEquals(expected, upgraded(QUORUM + ",\n    \"operations\": [\"pin\",\n \"rotate\"]", 9));
        assertEquals(expected, upgraded("\"operations\": [\"pin\"],\n    " + QUORUM, 9));
    }

    @Test
    void backups_that_needed_approval_still_do() {
        assertEquals(
                TEXT.formatted(3, QUORUM + ", \"backups\": \"approve\"", 10),
                upgraded(QUORUM + ", \"operations\": [\"backup\", \"pin\"]", 9));
    }

    @Test
    void the_version_is_higher_than_the_files_and_than_the_one_in_force() {
        assertEquals(TEXT.formatted(3, QUORUM, 10), upgraded(QUORUM, 3));
        assertEquals(TEXT.formatted(3, QUORUM, 13), upgraded(QUORUM, 12));
    }

    @Test
    void a_byte_order_mark_stays() {
        byte[] saved = bytes("\uFEFF" + TEXT.formatted(1, QUORUM, 9));
        assertEquals("\uFEFF" + TEXT.formatted(3, QUORUM, 10), text(PolicyUpgrade.of(saved, 0)));
    }

    @Test
    void a_policy_of_format_2_is_refused() {
        assertFault(Fault.ARGUMENTS_BAD, () -> PolicyUpgrade.of(bytes(TEXT.formatted(2, QUORUM, 1)), 0));
    }

    @Test
    void approvers_see_the_format_the_exceptions_and_backups() {
        byte[] original = bytes(TEXT.formatted(1, QUORUM + ", \"operations\": [\"pin\"]", 1));
        PolicyUpgrade upgrade = PolicyUpgrade.of(original, 1);
        assertEquals(List.of("version 1 → 3"), details(PolicyReader.read(original), upgrade.after()));
        assertFalse(upgrade.newlyAdministered().toString().contains("\"pin\""));
        assertTrue(upgrade.newlyAdministered().contains("initialising the token again (\"initialise\")"));
        PolicyDocument looser = PolicyReader.read(
                bytes(TEXT.formatted(3, QUORUM + ", \"except\": [\"pin\", \"prune\"], \"backups\": \"approve\"", 3)));
        assertEquals(
                List.of("except (none) → pin, prune", "backups allow → approve"), details(upgrade.after(), looser));
        assertTrue(PolicyWording.of(looser).toString().contains("except setting a PIN; pruning the audit log."));
    }

    private static List<String> details(PolicyDocument before, PolicyDocument after) {
        return PolicyDifference.between(Optional.of(before), after).stream()
                .flatMap(difference -> difference.details().stream())
                .toList();
    }

    private static String upgraded(String administration, long inForce) {
        return text(PolicyUpgrade.of(bytes(TEXT.formatted(1, administration, 9)), inForce));
    }

    private static String text(PolicyUpgrade upgrade) {
        return new String(upgrade.text(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
