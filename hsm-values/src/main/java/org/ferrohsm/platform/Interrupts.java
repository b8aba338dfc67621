// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platform;

/** Keeps a thread's pending interrupt away from channels, which it would close, and from waits, which it would end. */
public final class Interrupts {
    /** What must not see the interrupt. */
    @FunctionalInterface
    public interface Work<T, X extends Exception> {
        T run() throws X;
    }

    private Interrupts() {}

    /** Runs {@code work} with the flag cleared, and sets it again afterwards. */
    public static <T, X extends Exception> T deferred(Work<T, X> work) throws X {
        boolean interrupted = Thread.interrupted();
        try {
            return work.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
