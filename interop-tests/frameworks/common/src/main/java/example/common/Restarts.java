// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.common;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.security.Security;
import org.ferrohsm.jca.FerroHsmProvider;

/** Starts and stops an application, and reports what the JVM holds afterwards. */
public final class Restarts {
    /** One start, use and stop. */
    public interface Run {
        void once() throws Exception;
    }

    private Restarts() {}

    public static void of(Run run) throws Exception {
        for (int i = 0; i < Integer.parseInt(System.getenv("STARTS")); i++) {
            try (FerroHsmProvider provider = new FerroHsmProvider()) {
                Security.addProvider(provider);
                run.once();
            } finally {
                Security.removeProvider(FerroHsmProvider.NAME);
            }
            System.out.println(usage());
        }
    }

    /** KiB of heap, classes, threads and file descriptors, after cleaners and idle threads have had time to end. */
    public static String usage() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            Thread.sleep(500);
            System.gc();
        }
        return "usage %d %d %d %d"
                .formatted(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1024,
                        ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                        ManagementFactory.getThreadMXBean().getThreadCount(),
                        new File("/proc/self/fd").list().length);
    }
}
