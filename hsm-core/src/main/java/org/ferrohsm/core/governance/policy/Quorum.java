// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The number of people from each group who must agree. A person counts for one group only, even one who belongs to several: a
 * quorum of n is n persons.
 *
 * @param counts persons by group, each at least 1; empty where nobody need agree
 * @param administration the same for the policy's administration, where it must agree as well. It is counted separately, so one person can count
 *     in both. Empty for any other quorum
 */
public record Quorum(SortedMap<String, Integer> counts, SortedMap<String, Integer> administration) {
    /** Nobody need agree. */
    public static final Quorum NONE = new Quorum(new TreeMap<>());

    public Quorum {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
        administration = Collections.unmodifiableSortedMap(new TreeMap<>(administration));
    }

    public Quorum(SortedMap<String, Integer> counts) {
        this(counts, new TreeMap<>());
    }

    /** The quorums that are counted separately: that of the rules, and then any of the administration. */
    public List<Quorum> parts() {
        return administration.isEmpty() ? List.of(this) : List.of(new Quorum(counts), new Quorum(administration));
    }

    /** Every group whose votes count. */
    public Set<String> groups() {
        Set<String> groups = new TreeSet<>(counts.keySet());
        groups.addAll(administration.keySet());
        return groups;
    }

    /** Whether every group of {@code other} has at least as many seats here. */
    boolean covers(Quorum other) {
        return and(other).equals(this);
    }

    /** The stricter of both for each group. */
    public Quorum and(Quorum other) {
        SortedMap<String, Integer> both = new TreeMap<>(counts);
        other.counts.forEach((group, count) -> both.merge(group, count, Math::max));
        return new Quorum(both, administration);
    }

    /** How many persons it takes at least. */
    public int persons() {
        return Math.max(sum(counts), sum(administration));
    }

    private static int sum(Map<String, Integer> seats) {
        return seats.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Whether these persons are enough.
     *
     * @param persons the groups of each person, one element for a person
     */
    public boolean isMetBy(Collection<Set<String>> persons) {
        if (!administration.isEmpty()) {
            return parts().stream().allMatch(part -> part.isMetBy(persons));
        }
        List<String> seats = new ArrayList<>();
        counts.forEach((group, count) -> seats.addAll(Collections.nCopies(count, group)));
        List<Set<String>> people = List.copyOf(persons);
        Map<Integer, Integer> seatOf = new HashMap<>();
        for (int seat = 0; seat < seats.size(); seat++) {
            if (!seat(seat, seats, people, seatOf, new boolean[people.size()])) {
                return false;
            }
        }
        return true;
    }

    /** Gives a seat to somebody, who may have to leave another seat to somebody else (Kuhn's augmenting paths). */
    private static boolean seat(
            int seat, List<String> seats, List<Set<String>> people, Map<Integer, Integer> seatOf, boolean[] asked) {
        for (int person = 0; person < people.size(); person++) {
            if (asked[person] || !people.get(person).contains(seats.get(seat))) {
                continue;
            }
            asked[person] = true;
            Integer other = seatOf.get(person);
            if (other == null || seat(other, seats, people, seatOf, asked)) {
                seatOf.put(person, seat);
                return true;
            }
        }
        return false;
    }

    /** E.g. {@code 2 of release, 1 of officers}. */
    @Override
    public String toString() {
        if (!administration.isEmpty()) {
            return parts().get(0) + ", and also " + parts().get(1);
        }
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " of " + entry.getKey())
                .collect(Collectors.joining(", "));
    }
}
