// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk;

import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;

/** Makes a change with SQL look like a writer's commit, so that running nodes read the rows again. */
public final class Commits {
    public static final String ANNOUNCE_IN_POSTGRES = """
            UPDATE state SET commits = commits + 1, last_commit = last_commit + 1, last_change = commits + 1;
            INSERT INTO recent_commit SELECT commits % 65536, last_commit FROM state
            ON CONFLICT (slot) DO UPDATE SET id = excluded.id""";

    private Commits() {}

    public static void announceInSqlite(String url) {
        try (TokenStore store = Stores.open(url)) {
            store.write(tx -> {
                tx.putEntry(Scopes.STORE, "announced", new byte[1]);
                tx.removeEntry(Scopes.STORE, "announced");
                return true;
            });
        }
    }
}
