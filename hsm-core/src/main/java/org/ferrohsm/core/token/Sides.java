// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Arrays;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.store.api.StoreReader;

/**
 * One token in two histories of a store.
 *
 * @param base the token before they parted; empty if no place has that state any more
 */
public record Sides(UUID token, StoreReader ours, StoreReader theirs, Optional<StoreReader> base) {
    /** What a merge does with a row. */
    public enum Choice {
        KEEP,
        TAKE,
        /** Both have changed it, or nothing tells which has. */
        CONFLICT
    }

    public Choice choose(String entry) {
        return choose(tx -> tx.entry(token, entry));
    }

    /** {@code row} reads a row from one side. */
    Choice choose(Function<StoreReader, Optional<byte[]>> row) {
        byte[] their = row.apply(theirs).orElse(null);
        byte[] before = base.flatMap(row).orElse(null);
        if (base.isPresent() && Arrays.equals(their, before)) {
            return Choice.KEEP;
        }
        byte[] our = row.apply(ours).orElse(null);
        return Arrays.equals(our, their)
                ? Choice.KEEP
                : base.isPresent() && Arrays.equals(our, before) ? Choice.TAKE : Choice.CONFLICT;
    }

    /** Whether both are known to have changed an entry, even if to the same content. */
    boolean haveBothChanged(String entry) {
        return base.map(tx -> tx.entry(token, entry).orElse(new byte[0]))
                .filter(before -> Stream.of(ours, theirs)
                        .noneMatch(tx -> Arrays.equals(tx.entry(token, entry).orElse(new byte[0]), before)))
                .isPresent();
    }

    /** The same with this history in the place of the other, which tells what this one has changed. */
    public Sides swapped() {
        return new Sides(token, theirs, ours, base);
    }

    /** The names of the entries that either side has. */
    public SortedSet<String> entryNames() {
        SortedSet<String> names = new TreeSet<>(ours.entryNames(token));
        names.addAll(theirs.entryNames(token));
        return names;
    }
}
