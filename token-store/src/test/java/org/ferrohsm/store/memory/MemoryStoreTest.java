// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.StoreContract;
import org.junit.jupiter.api.AfterEach;

class MemoryStoreTest implements StoreContract {
    private final MemoryStore store = new MemoryStore();

    @Override
    public TokenStore store() {
        return store;
    }

    /** A store in memory can only be shared as an object. */
    @Override
    public TokenStore second() {
        return store;
    }

    @AfterEach
    void close() {
        store.close();
    }
}
