// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.ReserveUse;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/** The store's transactions, with its exceptions turned into the core's faults. */
public final class Transactions {
    private final TokenStore store;

    public Transactions(TokenStore store) {
        this.store = store;
    }

    /** See {@link TokenStore#revision()}. */
    public long revision() {
        try {
            return store.revision();
        } catch (StoreException e) {
            throw fault(e);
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
            throw fault(e);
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
            throw fault(e);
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
            throw fault(e);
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
            throw fault(e);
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
            throw fault(e);
        }
    }

    /** Whether a row was read and is not as it was written. A store that cannot be reached says nothing about its rows. */
    public static boolean isDamagedRow(HsmException failure) {
        return failure.fault() == Fault.DEVICE_ERROR && !(failure.getCause() instanceof StoreException);
    }

    /** Whether the store as a whole is not as it was written, so that no caller may pass over the row. */
    static boolean isDamagedStore(HsmException failure) {
        return failure.getCause() instanceof StoreException store && store.kind() == StoreException.Kind.DAMAGED;
    }

    /** Whether the store could not be reached, which another node may be able to. */
    public static boolean isUnreachable(HsmException failure) {
        return failure.getCause() instanceof StoreException store
                && switch (store.kind()) {
                    case INACCESSIBLE, BUSY, IN_DOUBT -> true;
                    case FULL, CLOSED, DAMAGED, CONFLICT -> false;
                };
    }

    /** What a failure of the store means to a caller. */
    public static HsmException fault(StoreException failure) {
        Fault fault = switch (failure.kind()) {
            case FULL -> Fault.DEVICE_MEMORY;
            case CLOSED -> Fault.CRYPTOKI_NOT_INITIALIZED;
            case DAMAGED, INACCESSIBLE, BUSY, CONFLICT, IN_DOUBT -> Fault.DEVICE_ERROR;
        };
        return fault.because(String.valueOf(failure.getMessage()), failure);
    }
}
