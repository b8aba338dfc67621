// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.named.Reservations.Reservation;
import org.ferrohsm.crypto.object.VersionId;

/** Assigns version numbers, so that a name and a number always identify one key (invariant 1). */
public final class Numbers {
    private Numbers() {}

    /** Returns the number of the next version. The numbers of hidden and destroyed versions are not reused. */
    public static long next(NamedKey key) {
        return key.highest() + 1;
    }

    /** Refuses a version that brings its own number, unless that is higher than the numbers of all stored versions. */
    public static void requireNewest(NamedKey key, long number) {
        if (key.versions().stream().anyMatch(version -> version.number() >= number)) {
            throw Reason.LABEL_TAKEN.because(
                    "the group file is for version " + number
                            + ", but the key already has that number or a higher one: write a new file, or bring versions back in their order");
        }
    }

    /**
     * Returns the number of the next version, taking into account that a protected name remembers its numbers even if
     * no version is left.
     */
    static long next(NamedKey key, Optional<Reservation> reserved) {
        return Math.max(next(key), reserved.map(Reservation::highest).orElse(0L) + 1);
    }

    /**
     * Records the highest number in the newest remaining older version, if the change removes the version that has that
     * number. The number is then not used again.
     */
    static void keepHighest(Draft draft) {
        List<Version> staying = draft.key.versions().stream()
                .filter(version -> !draft.removes(version))
                .toList();
        if (staying.size() == draft.key.versions().size()
                || draft.has(Action.ADD)
                || staying.stream().anyMatch(version -> version.highestKnown() >= draft.key.highest())) {
            return;
        }
        staying.stream()
                .filter(version -> version.isHidden() || Version.isReplaced(draft.change.after(version.key())))
                .reduce((older, newer) -> newer)
                .ifPresent(version ->
                        draft.change.put(version.key(), VersionId.HIGHEST, AttributeValue.of(draft.key.highest())));
    }

    /** Refuses to move versions to a name that already has versions of its own. */
    static void requireFree(Draft draft, NamedKey target) {
        if (target.damage().isPresent()
                || target.versions().stream().anyMatch(version -> !draft.change.deletes(version.key()))) {
            throw Reason.LABEL_TAKEN.because(
                    "a key with that label already exists, perhaps in the archive or the trash");
        }
        requireNoVersionLabel(draft, target.name());
    }

    /** Refuses a name that is the label of another key's version. */
    static void requireNoVersionLabel(Draft draft, String name) {
        if (name.contains("@")
                && draft.rows.find(Rows.having(Cka.CKA_LABEL, name)).stream()
                        .anyMatch(other ->
                                other.holdsSecret() && !NamedKey.nameOf(other).equals(name))) {
            throw Reason.LABEL_TAKEN.because(
                    "that is the label of an older version of another key: choose a different one");
        }
    }
}
