// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.List;
import java.util.function.Consumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.RowKey;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/**
 * The store as the token model uses it: what it returns of a token has been compared with the audit log (ADR 79). An
 * {@link UncheckedStore} cannot be passed in its place.
 */
public final class Transactions extends StoreCalls {
    /** Marks the layer that makes those comparisons. */
    public interface Checked extends TokenStore {
        /** Runs {@code work} on a snapshot, with its changes only in memory. Returns the rows that it has touched. */
        List<RowKey> dryRun(Consumer<? super StoreWriter> work);
    }

    Transactions(TokenStore store) {
        super(store);
    }

    public static Transactions of(Checked store) {
        return new Transactions(store);
    }

    /** See {@link Checked#dryRun}. */
    public List<RowKey> dryRun(Consumer<? super StoreWriter> work) {
        try {
            return ((Checked) store).dryRun(work);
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
