// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.OverviewOperations.Group;
import org.ferrohsm.core.admin.OverviewOperations.Membership;
import org.ferrohsm.core.admin.OverviewOperations.Person;
import org.ferrohsm.core.admin.OverviewOperations.Roster;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.overview.MembershipHistory.Entry;
import org.junit.jupiter.api.Test;

class OverviewPartsTest {
    private static Approver approver(String name, String... groups) {
        return new Approver(
                name,
                name,
                Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), Approver.KEY_LENGTH),
                Set.of(groups),
                Set.of());
    }

    @Test
    void somebody_who_must_sit_for_one_group_is_not_spare_in_another() {
        byte[] text = """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "legal", "count": 1}, {"group": "ops", "count": 1}]}}
                """.getBytes(StandardCharsets.UTF_8);
        People people = People.NOBODY.plus(approver("ann", "legal", "ops")).plus(approver("bob", "ops", "idle"));
        Roster roster =
                Rosters.of(people, Optional.of(new ActivePolicy(PolicyReader.read(text), text, new byte[0], people)));
        assertEquals(
                new Group("ops", List.of("ann", "bob"), 1, 0), roster.groups().get(2));
        assertEquals(new Group("idle", List.of("bob"), 0, 1), roster.groups().get(0));
        assertEquals(
                List.of(true, true),
                roster.people().stream().map(Person::essential).toList());
    }

    @Test
    void an_approver_whose_enrolment_is_not_in_the_log_has_no_start() {
        List<Entry> log = List.of(
                new Entry(5, "old", "remove the approver old"),
                new Entry(6, "cy", "enrol cy, a key of carl, in a, b, c, d and 2 more, who asks as uid:7: 00ff"),
                new Entry(7, "ida", "enrol ida, a key of ida, in no group, who is allowed audit: 00ff"),
                new Entry(8, "ida", "remove the approver ida"),
                new Entry(9, "cy", "remove the approver cy"));
        assertEquals(
                List.of(
                        new Membership("ann", "ann", List.of("ops"), Optional.empty(), Optional.empty()),
                        new Membership(
                                "carl", "cy", List.of("a", "b", "c", "d", "2 more"), Optional.of(6L), Optional.of(9L))),
                MembershipHistory.of(log, People.NOBODY.plus(approver("ann", "ops"))));
    }
}
