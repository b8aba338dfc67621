// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The keys on which the verdict has been {@code protected}, by their value, as the administration has last left them. */
final class ProtectedKeys {
    private final Map<String, Key> present = new HashMap<>();
    private final Map<String, Key> destroyed = new HashMap<>();
    private final Set<String> names = new HashSet<>();

    /** Returns whether the key is new here. */
    boolean add(Key key) {
        boolean isNew = present.putIfAbsent(key.value(), key) == null;
        if (isNew) {
            names.add(key.name());
        }
        return isNew;
    }

    /** The protected key with another's value. */
    Optional<Key> originalOf(Key key) {
        return Optional.ofNullable(present.get(key.value()));
    }

    /** The same for one that has been destroyed, and has not come back. */
    Optional<Key> destroyedOriginalOf(Key key) {
        return Optional.ofNullable(destroyed.get(key.value()));
    }

    boolean hasName(Key key) {
        return names.contains(key.name());
    }

    void destroy(Key key, boolean leavesCopy) {
        if (present.values().removeIf(known -> known.id().equals(key.id())) && !leavesCopy) {
            destroyed.put(key.value(), key);
        }
    }

    /** Forgets a value, for which the administration has approved another name or other rules. */
    void release(Key key) {
        present.remove(key.value());
        destroyed.remove(key.value());
    }

    void releaseName(Key key) {
        names.remove(key.name());
    }

    void forgetValues() {
        present.clear();
        destroyed.clear();
    }

    void forget() {
        forgetValues();
        names.clear();
    }
}
