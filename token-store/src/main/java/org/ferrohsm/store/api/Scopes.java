// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.util.UUID;

/** Scopes of entries that are not tokens. */
public final class Scopes {
    /** Entries of the store as a whole. */
    public static final UUID STORE = new UUID(0, 0);

    private Scopes() {}

    /** Whether an entry is part of the audit log's own state. */
    public static boolean belongsToLog(UUID scope, String name) {
        return scope.equals(STORE) && name.startsWith("audit.");
    }
}
