// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.api;

import java.util.function.Function;

/** Offers the rows of one open transaction as a store, to code that only reads. */
public record ReaderStore(StoreReader tx, String location) implements TokenStore {
    @Override
    public long revision() {
        return NO_REVISION;
    }

    @Override
    public <T> T read(Function<? super StoreReader, T> work) {
        return work.apply(tx);
    }

    @Override
    public <T> T write(Function<? super StoreWriter, T> work) {
        throw new StoreException(
                StoreException.Kind.INACCESSIBLE, "The store " + location + " is only open for reading", null);
    }

    @Override
    public void close() {}
}
