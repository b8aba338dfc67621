// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.audit.tlog.SignedNote;

/**
 * Chooses the checkpoints that are worth comparing, among those that an anchor has got since the last comparison. They can be of two
 * histories, and an anchor cannot tell which is which. So neither the largest nor the last one need be the newest of this history.
 */
final class Arrivals {
    private static final int EACH = 8;

    private Arrivals() {}

    /** Whether {@code notes} go back as far as the last comparison. */
    static boolean reach(List<SignedNote> notes, String origin, long compared) {
        return notes.stream().anyMatch(note -> compared == 0 || note.claimedSize(origin) == compared);
    }

    /** Those that {@link #choose} takes from {@code arrived}, and then all of {@code last}. */
    static List<SignedNote> before(List<SignedNote> last, List<SignedNote> arrived, String origin, long compared) {
        Set<String> known = last.stream().map(SignedNote::format).collect(Collectors.toSet());
        return Stream.concat(
                        choose(arrived, note -> note.claimedSize(origin), compared).stream()
                                .filter(note -> !known.contains(note.format())),
                        last.stream())
                .toList();
    }

    /**
     * At most 26, in the order of arrival: the first and the last ones, the last ones of a history that is behind another, the one that
     * they are behind, and the largest.
     */
    static <T> List<T> choose(List<T> arrived, ToLongFunction<T> size, long compared) {
        long[] sizes = arrived.stream().mapToLong(size).toArray();
        int start = IntStream.range(0, sizes.length)
                .filter(i -> sizes[i] == compared)
                .findFirst()
                .orElse(0);
        List<Integer> behind = new ArrayList<>();
        int largest = 0;
        int ahead = 0;
        for (int i = 0; i < sizes.length; i++) {
            if (sizes[i] > sizes[largest]) {
                largest = i;
            } else {
                behind.add(i);
                ahead = largest;
            }
        }
        Set<Integer> newest = new HashSet<>(behind.subList(Math.max(0, behind.size() - EACH), behind.size()));
        newest.addAll(List.of(ahead, largest));
        return IntStream.range(start, sizes.length)
                .filter(i -> i < start + EACH || i >= sizes.length - EACH || newest.contains(i))
                .mapToObj(arrived::get)
                .toList();
    }
}
