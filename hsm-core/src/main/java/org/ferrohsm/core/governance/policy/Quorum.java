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
 * The number of people from each group who must approve. A person who belongs to several groups counts for only one of
 * them, so a quorum of n needs n different persons.
 *
 * @param counts the number of persons by group, each at least 1; empty if no approval is needed
 * @param administration the numbers for the administration quorum, if it must approve as well, and otherwise empty. It
 *     is counted separately, so one person can count in both
 */
public record Quorum(SortedMap<String, Integer> counts, SortedMap<String, Integer> administration) {
    /** The quorum that needs no approval. */
    public static final Quorum NONE = new Quorum(new TreeMap<>());

    public Quorum {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
        administration = Collections.unmodifiableSortedMap(new TreeMap<>(administration));
    }

    public Quorum(SortedMap<String, Integer> counts) {
        this(counts, new TreeMap<>());
    }

    /**
     * Returns the quorums that are counted separately: first that of the rules, and then that of the administration if
     * there is one.
     */
    public List<Quorum> parts() {
        return administration.isEmpty() ? List.of(this) : List.of(new Quorum(counts), new Quorum(administration));
    }

    /** Returns every group whose votes count. */
    public Set<String> groups() {
        Set<String> groups = new TreeSet<>(counts.keySet());
        groups.addAll(administration.keySet());
        return groups;
    }

    /** Whether this quorum needs at least as many persons from each group as {@code other} does. */
    boolean covers(Quorum other) {
        return and(other).equals(this);
    }

    /** Combines two quorums, taking the higher number for each group. */
    public Quorum and(Quorum other) {
        SortedMap<String, Integer> both = new TreeMap<>(counts);
        other.counts.forEach((group, count) -> both.merge(group, count, Math::max));
        return new Quorum(both, administration);
    }

    /** Returns the smallest number of persons who can meet the quorum. */
    public int persons() {
        return Math.max(sum(counts), sum(administration));
    }

    private static int sum(Map<String, Integer> seats) {
        return seats.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Whether the approvals of these persons meet the quorum.
     *
     * @param persons one element for each person, with that person's groups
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

    /**
     * Assigns a person to one seat of the quorum, and returns whether that was possible. If the person already has a
     * seat, that seat is reassigned first (augmenting paths, as in Kuhn's algorithm for bipartite matching).
     */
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

    /** Formats the quorum, such as {@code 1 of officers, 2 of release}. */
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
