// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.sqlite;

import java.util.HashSet;
import java.util.Set;

/** Which entries a commit may have changed, and whether it may have changed a token's row. If in doubt, it has. */
final class WrittenRows {
    /** Keeps a large transaction from holding on to memory. */
    private static final int MOST_ENTRIES = 64;

    private final Set<String> entries = new HashSet<>();
    private boolean anything;

    void addEntry(String name) {
        if (entries.size() < MOST_ENTRIES) {
            entries.add(name);
        } else {
            anything = true;
        }
    }

    /** Tokens change so rarely that it is not worth telling them apart. */
    void addToken() {
        anything = true;
    }

    boolean mayIncludeTokenOr(String entry) {
        return anything || entries.contains(entry);
    }
}
