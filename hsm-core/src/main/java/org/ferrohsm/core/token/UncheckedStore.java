// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import org.ferrohsm.store.api.TokenStore;

/**
 * The store without the comparisons with the audit log. Whoever can write to the database can hide a row from it, or put an older one
 * back, so a policy must not be applied to what it returns. {@code UncheckedStoreRuleTest} lists the classes that may use it.
 */
public final class UncheckedStore extends StoreCalls {
    public UncheckedStore(TokenStore store) {
        super(store);
    }

    /** The store itself, which throws its own exceptions. */
    public TokenStore raw() {
        return store;
    }
}
