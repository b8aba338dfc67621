// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

import java.util.UUID;

/**
 * Lets long computations and waits cooperate with the daemon's scheduler. It is bound to the thread, like an interrupt, which cannot be
 * used here because it would close the store's files. Outside a daemon it does nothing.
 */
public final class RunningCall {
    /** Decides when the call on one thread may compute. */
    public interface Scheduler {
        /** See {@link RunningCall#checkpoint}. */
        void checkpoint();

        /** See {@link RunningCall#suspend}. */
        void suspend();

        /** See {@link RunningCall#slow}. */
        default void slow() {}

        /** See {@link RunningCall#actFor}. */
        default void actFor(UUID token, String client) {}
    }

    private static final ThreadLocal<Scheduler> CURRENT = new ThreadLocal<>();

    private RunningCall() {}

    /** Puts this thread's calls under a scheduler until {@link #unbind}. */
    public static void bind(Scheduler scheduler) {
        CURRENT.set(scheduler);
    }

    public static void unbind() {
        CURRENT.remove();
    }

    /**
     * Waits until the user may compute again. Not to be called with a lock that other users need.
     *
     * @throws org.ferrohsm.core.fault.HsmException FUNCTION_CANCELED if the caller has gone
     */
    public static void checkpoint() {
        Scheduler scheduler = CURRENT.get();
        if (scheduler != null) {
            scheduler.checkpoint();
        }
    }

    /** Lets another of the user's calls run, because this one only waits until its next {@link #checkpoint}. */
    public static void suspend() {
        Scheduler scheduler = CURRENT.get();
        if (scheduler != null) {
            scheduler.suspend();
        }
    }

    /** Moves the call to the queue for key generation, where it does not hold up signatures, and waits for its turn. */
    public static void slow() {
        Scheduler scheduler = CURRENT.get();
        if (scheduler != null) {
            scheduler.slow();
        }
    }

    /** Throws DEVICE_MEMORY if this client of an HTTP service has used up its share of the user's audit records. */
    public static void actFor(UUID token, String client) {
        Scheduler scheduler = CURRENT.get();
        if (scheduler != null) {
            scheduler.actFor(token, client);
        }
    }
}
