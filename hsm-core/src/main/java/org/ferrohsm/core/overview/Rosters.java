// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.overview;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.ferrohsm.core.admin.OverviewOperations.Group;
import org.ferrohsm.core.admin.OverviewOperations.Person;
import org.ferrohsm.core.admin.OverviewOperations.Roster;
import org.ferrohsm.core.admin.OverviewOperations.VotingKey;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.Passkey;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.Quorum;

/** A token's approvers by person and by group, and who of them can be spared. */
public final class Rosters {
    private final People people;

    /** The policy's quorums, and whether passkeys count for each. */
    private final Map<Quorum, Boolean> quorums;

    private Rosters(People people, Map<Quorum, Boolean> quorums) {
        this.people = people;
        this.quorums = quorums;
    }

    public static Roster of(People people, Optional<ActivePolicy> policy) {
        return new Rosters(people, policy.map(each -> each.policy().quorums()).orElse(Map.of())).roster();
    }

    private Roster roster() {
        return new Roster(
                sorted(people.all(), each -> Set.of(each.person())).stream()
                        .map(this::person)
                        .toList(),
                sorted(people.all(), Approver::groups).stream().map(this::group).toList());
    }

    private Person person(String name) {
        List<Approver> keys = people.keysOf(name);
        return new Person(
                name,
                keys.stream().map(Rosters::key).toList(),
                sorted(keys, Approver::accounts),
                sorted(keys, Approver::allow),
                quorums.keySet().stream().anyMatch(quorum -> !isMetWithout(quorum, name)));
    }

    private static VotingKey key(Approver approver) {
        return new VotingKey(
                approver.name(),
                Passkey.fingerprint(approver.key()),
                Passkey.decode(approver.key()).map(Passkey::origin),
                List.copyOf(new TreeSet<>(approver.groups())));
    }

    private boolean isMetWithout(Quorum quorum, String person) {
        Map<String, Set<String>> others = People.groupsByPerson(voters(quorum).all());
        others.remove(person);
        return quorum.isMetBy(others.values());
    }

    private Group group(String name) {
        List<String> members =
                sorted(people.all(), each -> each.groups().contains(name) ? Set.of(each.person()) : Set.of());
        long needed = 0;
        long spare = members.size();
        for (Quorum quorum : quorums.keySet()) {
            int count = quorum.counts().getOrDefault(name, 0);
            if (count > 0) {
                needed = Math.max(needed, count);
                spare = Math.min(spare, spare(quorum, name));
            }
        }
        return new Group(name, members, needed, spare);
    }

    /** A member who has to sit for another group of the same quorum is not spare. */
    private long spare(Quorum quorum, String group) {
        SortedMap<String, Integer> larger = new TreeMap<>(quorum.counts());
        long spare = -1;
        do {
            larger.merge(group, 1, Integer::sum);
            spare++;
        } while (voters(quorum).canMeet(new Quorum(larger)));
        return spare;
    }

    private People voters(Quorum quorum) {
        return quorums.getOrDefault(quorum, false) ? people : people.withoutPasskeys();
    }

    private static List<String> sorted(Collection<Approver> approvers, Function<Approver, Set<String>> names) {
        return approvers.stream()
                .flatMap(each -> names.apply(each).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
