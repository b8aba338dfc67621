// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jacoco.agent.rt.RT;
import org.jspecify.annotations.Nullable;

/**
 * Saves JaCoCo's data of this JVM several times a second. JaCoCo itself saves in a shutdown hook, which never runs in a JVM that
 * is killed, halts or is embedded in a C program.
 */
public final class CoverageAgent {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private static @Nullable Path file;

    private CoverageAgent() {}

    /** Starts saving to a file of its own in {@code folder}. */
    public static synchronized void premain(String folder) {
        file = Path.of(folder, ProcessHandle.current().pid() + "-" + System.nanoTime() + ".exec");
        // The runner saves after each test class instead. It is named as text because it is not in the agent's jar.
        if (System.getProperty("sun.java.command", "").equals("org.ferrohsm.loop.TestRunner")) {
            return;
        }
        Thread saver = new Thread(() -> {
            while (true) {
                LockSupport.parkNanos(INTERVAL.toNanos());
                save(false);
            }
        });
        saver.setDaemon(true);
        saver.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> save(false)));
    }

    /** Saves the data of a {@link TestRunner} and resets it for the next class. Does nothing in a JVM without the agent. */
    static void endTestClass() {
        save(true);
    }

    private static synchronized void save(boolean reset) {
        if (file == null) {
            return;
        }
        try {
            Path written = Files.write(Path.of(file + ".new"), RT.getAgent().getExecutionData(reset));
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException expected) {
            // The process goes unmeasured, because some tests forbid it to write files and compare all that it prints.
        }
    }
}
