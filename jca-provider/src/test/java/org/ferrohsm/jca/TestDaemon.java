// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.ferrohsm.core.ChildJvm;
import org.jspecify.annotations.Nullable;

/**
 * A running {@code ferrohsm daemon} over a test's store. With the property {@code ferrohsm.mode} at {@code daemon}, which
 * needs the product in {@code dist.folder}, every test token has one between itself and the provider: the same tests, the other
 * door.
 */
public final class TestDaemon implements AutoCloseable {
    static final boolean WANTED = "daemon".equals(System.getProperty("ferrohsm.mode"));

    private static final int LONGEST_SECONDS = 60;

    /** Tests have one store after the other. */
    private static final AtomicReference<TestDaemon> RUNNING = new AtomicReference<>();

    private final Process process;

    private TestDaemon(Process process) {
        this.process = process;
    }

    /** Starts the daemon of the configuration in {@code folder} and waits until it serves. */
    public static TestDaemon start(Path folder) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("dist.folder") + "/bin/ferrohsm", "daemon");
        builder.environment()
                .put(
                        "FERROHSM_JAVA_OPTIONS",
                        "-Xmx256m -XX:+UseSerialGC -XX:Tier3InvocationThreshold=1000 "
                                + ChildJvm.optimisingOnlyCryptography(folder));
        builder.environment().put("FERROHSM_CONF", TestToken.configFile(folder).toString());
        builder.environment().keySet().removeAll(List.of("FERROHSM_STORE", "FERROHSM_SOCKET", "FERROHSM_MODE"));
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Process process = builder.start();
        TestDaemon daemon = new TestDaemon(process);
        BufferedReader errors = process.errorReader(StandardCharsets.UTF_8);
        StringBuilder said = new StringBuilder();
        @Nullable String line = errors.readLine();
        while (line != null && !line.contains("serving")) {
            said.append(line).append('\n');
            line = errors.readLine();
        }
        if (line == null) {
            throw new IOException("the daemon does not serve: " + said);
        }
        Thread rest = new Thread(
                () -> errors.lines()
                        .filter(each -> each.startsWith("Exception"))
                        .forEach(System.err::println),
                "daemon's errors");
        rest.setDaemon(true);
        rest.start();
        return daemon;
    }

    /** The one of {@code folder} where every test token has one; it ends with the next, or this process. */
    static void startIfWanted(Path folder) throws IOException {
        if (WANTED) {
            TestDaemon daemon = start(folder);
            TestDaemon before = RUNNING.getAndSet(daemon);
            if (before != null) {
                before.close();
            }
            Runtime.getRuntime().addShutdownHook(new Thread(daemon.process::destroyForcibly));
        }
    }

    /** SIGKILL. */
    public void kill() throws IOException {
        process.destroyForcibly();
        await();
    }

    /** SIGTERM. */
    @Override
    public void close() throws IOException {
        process.destroy();
        await();
    }

    private void await() throws IOException {
        try {
            if (!process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException("the daemon does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
