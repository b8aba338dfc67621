// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.limit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.ferrohsm.bridge.platform.ThreadClocks;
import org.junit.jupiter.api.Test;

/** Users with simulated clocks, on eight cores. */
class ProcessorSharesTest {
    private static final int STEPS = 10_000;

    @Test
    void a_user_who_is_alone_gets_all_cores() {
        assertArrayEquals(new double[] {8}, granted(8, 16), 0.01);
    }

    @Test
    void a_light_user_is_never_held_up_and_leaves_most_to_a_heavy_one() {
        assertArrayEquals(new double[] {0.5, 7}, granted(8, 0.5, 7.5), 0.03);
    }

    @Test
    void heavy_users_get_equal_shares_however_many_threads_they_have() {
        assertArrayEquals(new double[] {2, 2, 2}, granted(8, 3, 3, 8), 0.1);
        assertArrayEquals(new double[] {2, 2, 2}, granted(8, 9, 9, 32), 0.1);
    }

    @Test
    void a_user_with_more_threads_than_cores_gives_way_to_users_with_fewer() {
        assertArrayEquals(new double[] {2, 2, 1}, granted(8, 3, 3, 16), 0.1);
    }

    @Test
    void the_shares_stay_equal_when_other_processes_leave_the_daemon_three_cores() {
        assertArrayEquals(new double[] {1, 1, 1}, granted(3, 4, 4, 8), 0.1);
    }

    /** The cores that users get on average with so many threads, when the kernel spreads the available cores over all threads. */
    private static double[] granted(double available, double... wanted) {
        AtomicLong now = new AtomicLong();
        ProcessorShares shares = new ProcessorShares(8, now::get);
        long[] used = new long[wanted.length];
        long[] queued = new long[wanted.length];
        List<List<ProcessorShares.Meter>> meters = IntStream.range(0, wanted.length)
                .mapToObj(user ->
                        threads(shares.add(), (int) Math.ceil(wanted[user]), () -> used[user], () -> queued[user]))
                .toList();
        for (int step = 0; step < STEPS; step++) {
            int[] running = IntStream.range(0, wanted.length)
                    .filter(user -> meters.get(user).stream()
                                    .filter(ProcessorShares.Meter::mayRun)
                                    .count()
                            > 0)
                    .toArray();
            double speed = Math.min(
                    1,
                    available
                            / Arrays.stream(running)
                                    .mapToDouble(user -> wanted[user])
                                    .sum());
            for (int user : running) {
                used[user] += (long) (speed * wanted[user] * ProcessorShares.SAMPLE_NANOS);
                queued[user] += (long) ((1 - speed) * wanted[user] * ProcessorShares.SAMPLE_NANOS);
            }
            now.addAndGet(ProcessorShares.SAMPLE_NANOS);
        }
        return Arrays.stream(used)
                .mapToDouble(nanos -> (double) nanos / now.get())
                .toArray();
    }

    private static List<ProcessorShares.Meter> threads(
            ProcessorShares.Share share, int count, LongSupplier used, LongSupplier queued) {
        ThreadClocks each = new ThreadClocks(() -> used.getAsLong() / count, () -> queued.getAsLong() / count);
        return IntStream.range(0, count).mapToObj(thread -> share.meter(each)).toList();
    }
}
