// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.util.Comparator;
import java.util.Optional;

/**
 * One part of a token's configuration, such as a client or an approver, before and after a change. {@code before} is
 * empty if the change creates it, and {@code after} is empty if the change removes it.
 *
 * @param name the item's name; empty for the policy
 */
public record Item(Kind kind, String name, Optional<Fields> before, Optional<Fields> after) {
    static final Comparator<Item> ORDER = Comparator.comparing(Item::kind).thenComparing(Item::name);

    /** Whether the item changes. The change that brings a token's first policy also lists items that stay the same. */
    public boolean isStep() {
        return !before.equals(after);
    }

    /** Returns the item's kind and name, such as {@code client ci}. */
    public String title() {
        return name.isEmpty() ? kind.toString() : kind + " " + name;
    }
}
