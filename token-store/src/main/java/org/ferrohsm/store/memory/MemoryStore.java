// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

/** A store that ends with its process: for tests, and for tokens that must leave nothing behind. */
public final class MemoryStore extends SnapshotStore {
    @Override
    public String location() {
        return "memory";
    }
}
