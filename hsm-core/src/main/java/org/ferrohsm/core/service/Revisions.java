// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.file.Path;
import java.util.Optional;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.TokenStore;

/**
 * The store's revision, by which a client sees for itself whether the store has changed (ADR 31). It does without if the store
 * cannot tell.
 */
public final class Revisions {
    /** Not the number of any revision. */
    public static final long NONE = TokenStore.NO_REVISION;

    private final TokenStore store;

    public Revisions(TokenStore store) {
        this.store = store;
    }

    /** See {@link TokenStore#revision}. */
    public long current() {
        try {
            return store.revision();
        } catch (StoreException e) {
            return NONE;
        }
    }

    /** See {@link TokenStore#bell}. */
    public Optional<Path> bell() {
        try {
            return store.bell();
        } catch (StoreException e) {
            return Optional.empty();
        }
    }
}
