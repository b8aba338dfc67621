// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The kernel's clocks of one thread, in nanoseconds. Any thread can read them.
 *
 * @param running how long it has run
 * @param queued how long it has waited for a processor; always 0 if the kernel does not say
 */
public record ThreadClocks(LongSupplier running, LongSupplier queued) {
    /** Those of the calling thread. */
    public static ThreadClocks current(LibC libc) {
        int clock = libc.threadClock();
        LongSupplier running = () -> libc.clockNanos(clock);
        try {
            Path statistics = Path.of("/proc/thread-self/schedstat").toRealPath();
            return new ThreadClocks(running, () -> queued(statistics));
        } catch (IOException e) {
            return new ThreadClocks(running, () -> 0);
        }
    }

    private static long queued(Path statistics) {
        try {
            return Long.parseLong(Files.readString(statistics).split(" ", -1)[1]);
        } catch (IOException e) {
            return 0;
        }
    }
}
