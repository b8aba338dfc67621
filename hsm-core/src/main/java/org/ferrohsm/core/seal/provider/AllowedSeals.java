// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.util.HashSet;
import java.util.Set;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.core.seal.SealType;

/** The setting {@code seal.allow}. Any one seal opens a store, so a minimum has to hold for all of them. */
public final class AllowedSeals {
    private final String text;
    private final Set<SealType> types = new HashSet<>();
    private int leastThreshold;

    /**
     * Reads a list such as {@code aws shares:3}; an empty one allows everything.
     *
     * @throws HsmException ARGUMENTS_BAD
     */
    public AllowedSeals(String text) {
        this.text = text;
        for (String word : text.replace(',', ' ').split(" ", -1)) {
            if (word.startsWith("shares:") && word.matches("shares:([2-9]|1[0-6])")) {
                leastThreshold = Integer.parseInt(word.substring("shares:".length()));
                types.add(SealType.SHARES);
            } else if (!word.isEmpty()) {
                types.add(SealType.named(word));
            }
        }
    }

    boolean allows(SealType type) {
        return types.isEmpty() || types.contains(type);
    }

    boolean allows(SealSlot slot) {
        return allows(slot.type())
                && (slot.type() != SealType.SHARES || ShareDigests.of(slot).threshold() >= leastThreshold);
    }

    @Override
    public String toString() {
        return "seal.allow = " + text;
    }
}
