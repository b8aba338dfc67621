// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.store.api.Scopes;

/** The entries that have no outer envelope, because unsealing, copying a store and reading its log must work without a key. */
final class ClearEntries {
    static final String HEAD = "audit.head";
    static final String HEAD_MAC = "audit.head-mac";

    private static final Set<String> SECRETS_OF_LOG =
            Set.of("audit.key", "audit.signer", "audit.tree", "audit.summary");

    /** With the envelope, an old root key cannot make a change look saved. */
    private static final String BACKUP_STATE = "audit.backup.";

    private ClearEntries() {}

    static boolean include(UUID scope, String name) {
        return scope.equals(Scopes.STORE)
                && (name.equals(RootKey.ENTRY)
                        || name.startsWith("moved.")
                        || (Scopes.belongsToLog(scope, name)
                                && !SECRETS_OF_LOG.contains(name)
                                && !isCache(name)
                                && !name.startsWith(BACKUP_STATE)));
    }

    /** The log's search index and open tally have the envelope, so that an old root key cannot forge them. A rotation drops them, and they are built again. */
    static boolean isCache(String name) {
        return name.startsWith("audit.index.") || name.equals("audit.tally");
    }
}
