// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Assigns the labels of versions (invariant 2). Only the newest version has the plain label {@code NAME}, and the
 * others have {@code NAME@N}. No older version becomes current when the newest is removed.
 */
final class Labels {
    private final Draft draft;
    private final NamedKey key;
    private final Set<String> given = new HashSet<>();

    private Labels(Draft draft, NamedKey key) {
        this.draft = draft;
        this.key = key;
    }

    /** Gives the label {@code NAME@N} to each version that must not have the plain label after the change. */
    static void stepBack(Draft draft) {
        Labels labels = new Labels(draft, draft.key);
        if (draft.addsOlder) {
            return;
        }
        if (draft.has(Action.ADD)) {
            labels.allBut(Optional.empty());
            return;
        }
        labels.afterRemoval();
        for (Step step : draft.steps(Action.RECALL, Action.RESTORE)) {
            if (step.object().holdsSecret()) {
                labels.afterReturn(Version.of(step.object()));
            }
        }
    }

    /**
     * Takes the plain label from every version of a key except {@code newest}, a stored key that becomes the newest
     * version.
     */
    static void makeWay(Draft draft, NamedKey key, HsmObject newest) {
        new Labels(draft, key)
                .allBut(key.versions().stream()
                        .filter(version -> version.id().equals(newest.id()))
                        .findFirst());
    }

    /**
     * Resolves the clashes of labels that PKCS#11 programs and earlier releases can leave, for
     * {@code ferrohsm key repair}.
     */
    static void repair(Draft draft) {
        NamedKey key = draft.key;
        List<Version> rivals = key.claimants().isEmpty()
                ? key.versions().stream()
                        .filter(version -> !version.isReplaced())
                        .toList()
                : key.claimants();
        // If two keys have the highest number, neither keeps the plain label, because nothing says which one is meant.
        Optional<Version> keeper = rivals.stream()
                .reduce((older, newer) -> newer)
                .filter(newest -> rivals.stream()
                                .filter(each -> each.number() == newest.number())
                                .count()
                        == 1);
        List<HsmObject> strays = draft.parts.strays(key);
        if (NameAdmission.isForeign(draft, key)) {
            NameConflicts.evict(draft, key);
            return;
        }
        new Labels(draft, key).allBut(keeper);
        for (HsmObject stray : strays) {
            if (Parts.isChangeable(stray)) {
                String label = key.name() + "@0";
                draft.change.put(stray, Cka.CKA_LABEL, AttributeValue.of(label));
                draft.add(Action.RELABEL, key, stray, label);
            }
        }
        NameConflicts.evict(draft, key);
    }

    private void allBut(Optional<Version> keeper) {
        Set<String> seen = new HashSet<>();
        for (Version version : key.versions()) {
            boolean isPlain = version.label().equals(key.name());
            if (isPlain ? !keeper.equals(Optional.of(version)) : !seen.add(version.label())) {
                relabel(version);
            }
        }
    }

    /**
     * Relabels the other versions that have the plain label, if the change removes or hides the current version.
     * Otherwise the next of them would become current.
     */
    private void afterRemoval() {
        key.current()
                .filter(current -> draft.removes(current)
                        || draft.change.after(current.key()).contains(KeyStatus.HIDDEN))
                .ifPresent(current -> key.claimants().stream()
                        .filter(other -> !other.equals(current) && !isRenumbered(other))
                        .forEach(this::replace));
    }

    private boolean isRenumbered(Version version) {
        return VersionId.of(draft.change.after(version.key())).number() != version.number();
    }

    /**
     * Decides which version keeps the plain label when one returns with it from the key archive or the trash. The
     * returning version must not displace a key that was added in the meantime.
     */
    private void afterReturn(Version returned) {
        if (!returned.label().equals(key.name())) {
            return;
        }
        List<HsmObject> order = key.objects();
        boolean isNewest = returned.number() >= key.highest()
                && key.claimants().stream()
                        .allMatch(other -> other.number() < returned.number()
                                && order.indexOf(other.key()) < order.indexOf(returned.key()));
        (isNewest ? key.claimants() : List.of(returned)).forEach(this::replace);
    }

    /**
     * Makes a version an older one by relabelling it. If its CKA_MODIFIABLE is false, it keeps its label and is marked
     * as replaced with CKA_FERROHSM_HIGHEST instead.
     */
    private void replace(Version version) {
        relabel(version);
        if (!version.isModifiable() && !draft.removes(version)) {
            draft.change.put(version.key(), VersionId.HIGHEST, AttributeValue.of(key.highest()));
        }
    }

    private void relabel(Version version) {
        if (!version.isModifiable() || draft.removes(version, key)) {
            return;
        }
        String label = freeLabel(version.number());
        draft.change.put(version.key(), Cka.CKA_LABEL, AttributeValue.of(label));
        draft.change.put(version.key(), VersionId.FAMILY, AttributeValue.of(key.name()));
        draft.add(Action.RELABEL, key, version.key(), label);
    }

    /**
     * Returns a free label for an older version that comes back: {@code NAME@N}, or {@code NAME@N-2} and so on if that
     * is taken.
     */
    static String ofOlder(Draft draft, long number) {
        return new Labels(draft, draft.key).freeLabel(number);
    }

    private String freeLabel(long number) {
        String first = key.name() + "@" + number;
        String label = first;
        for (int twin = 2; !given.add(label) || isTaken(label); twin++) {
            label = first + "-" + twin;
        }
        return label;
    }

    /**
     * Returns whether a label is unavailable for an older version. It first relabels any foreign object that has the
     * label, if the name is protected, because the versions of a protected name have priority.
     */
    private boolean isTaken(String label) {
        List<HsmObject> holders = draft.rows.find(Rows.having(Cka.CKA_LABEL, label));
        if (!holders.isEmpty()) {
            NameConflicts.evict(draft, draft.read(label));
        }
        return NameAdmission.reservation(draft, label).isPresent()
                || holders.stream()
                        .anyMatch(other -> other.holdsSecret()
                                && Version.labelOf(draft.change.after(other)).equals(label));
    }
}
