// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/** Calls a store, and turns its exceptions into the core's faults. It is not public, so that no parameter accepts both subclasses. */
abstract class StoreCalls {
    final TokenStore store;

    StoreCalls(TokenStore store) {
        this.store = store;
    }

    /** See {@link TokenStore#revision()}. */
    public long revision() {
        try {
            return store.revision();
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /**
     * Reads one snapshot.
     *
     * @throws HsmException DEVICE_ERROR
     */
    public <T> T read(Function<? super StoreReader, T> work) {
        try {
            return store.read(work);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /** See {@link TokenStore#recentRevision}. */
    public long recentRevision() {
        return store.recentRevision();
    }

    /** See {@link TokenStore#isKnownUnchanged}. */
    boolean isKnownUnchanged(long from, long to, String entry) {
        return store.isKnownUnchanged(from, to, entry);
    }

    /**
     * See {@link TokenStore#lookup}.
     *
     * @throws HsmException DEVICE_ERROR
     */
    public <T> T lookup(Function<? super StoreReader, T> work) {
        try {
            return store.lookup(work);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /**
     * Writes durably, all or nothing.
     *
     * @throws HsmException DEVICE_MEMORY if no space is left, else DEVICE_ERROR
     */
    public <T> T write(Function<? super StoreWriter, T> work) {
        try {
            return store.write(work);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /**
     * See {@link TokenStore#shared}.
     *
     * @throws HsmException DEVICE_ERROR
     */
    public ByteBuffer shared(String name, int size) {
        try {
            return store.shared(name, size);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /** See {@link TokenStore#useReserve}. */
    public void useReserve(ReserveUse use) {
        store.useReserve(use);
    }

    /** Removes erased secrets from the store's files, and returns {@link TokenStore#remnants}. */
    public Optional<String> flush() {
        try {
            store.discardOldRows();
            return store.remnants();
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /** See {@link TokenStore#rewinds}. */
    int rewinds() {
        return store.rewinds();
    }
}
