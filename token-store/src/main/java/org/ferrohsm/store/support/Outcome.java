// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.support;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreException.Kind;

/** The end of work that one thread does for several. The work's own timeouts bound the wait. */
public final class Outcome {
    private final CompletableFuture<Optional<Throwable>> failure = new CompletableFuture<>();

    public void completeBy(Runnable work) {
        try {
            work.run();
            failure.complete(Optional.empty());
        } catch (RuntimeException | Error e) {
            failure.complete(Optional.of(e));
        }
    }

    public void await() {
        failure.join();
    }

    /** Waits, and gives each thread an exception of its own if the work failed. */
    public void require() {
        failure.join().ifPresent(cause -> {
            StoreException known = asStoreException(cause);
            throw new StoreException(known.kind(), String.valueOf(known.getMessage()), cause);
        });
    }

    /** Returns a store's own failure as it is, and names any other only by its class, because its message could quote a row. */
    public static StoreException asStoreException(Throwable failure) {
        return failure instanceof StoreException known
                ? known
                : new StoreException(
                        Kind.INACCESSIBLE,
                        "The transaction failed: " + failure.getClass().getName(),
                        failure);
    }
}
