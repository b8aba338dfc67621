// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** All keys and certificates of the token at one moment, hidden ones too, oldest first. */
record Snapshot(List<Item> items) {
    Optional<Item> find(Item earlier) {
        return items.stream().filter(item -> item.uid().equals(earlier.uid())).findAny();
    }

    List<Item> where(Predicate<Item> wanted) {
        return items.stream().filter(wanted).toList();
    }

    List<Item> keys() {
        return where(Item::isKey);
    }

    List<Item> versions(String name) {
        return where(item -> item.isKey() && item.name().equals(name));
    }

    List<Item> visible(String name) {
        return versions(name).stream().filter(Item::isVisible).toList();
    }

    /** The keys that a program finds under the name: one at most, unless there is a clash. */
    List<Item> labelled(String name) {
        return visible(name).stream().filter(Item::hasPlainLabel).toList();
    }

    List<Item> parts(Item key) {
        return where(item -> item.isPartOf(key));
    }

    List<Item> certificates(Item key) {
        return where(item -> item.isPartOf(key) && item.isCertificate());
    }

    /** The other keys with this key's CKA_ID, which C_CopyObject keeps. */
    List<Item> copies(Item key) {
        return where(item ->
                item.isKey() && item.id().equals(key.id()) && !item.uid().equals(key.uid()));
    }

    boolean hasSameItems(Snapshot other) {
        return Set.copyOf(items).equals(Set.copyOf(other.items));
    }

    /** The keys that an earlier snapshot lacks. */
    List<Item> keysSince(Snapshot earlier) {
        return where(item -> item.isKey() && earlier.find(item).isEmpty());
    }
}
