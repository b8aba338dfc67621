// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.ChildJvm;

/** Starts a {@link Worker}, and sorts its replies by home folder. */
final class WorkerProcess {
    private static final int KILLED = 128 + 9;

    private final Process process;
    private final Thread reader;
    private final Map<Path, BlockingQueue<String>> replies = new ConcurrentHashMap<>();

    WorkerProcess(Path library, Path temporary) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(ChildJvm.command(
                "-Djava.io.tmpdir=" + temporary, "-XX:Tier3InvocationThreshold=200", Worker.class.getName()));
        builder.environment().put("LD_PRELOAD", library.toString());
        process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        reader = new Thread(() -> process.inputReader(StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> {
                    String[] fields = line.split("\t", 2);
                    replies(Path.of(fields[0])).add(fields[fields.length - 1]);
                }));
        reader.start();
    }

    void send(String... fields) throws IOException {
        process.outputWriter(StandardCharsets.UTF_8)
                .append(String.join("\t", fields))
                .append('\n')
                .flush();
    }

    BlockingQueue<String> replies(Path home) {
        return replies.computeIfAbsent(home, each -> new LinkedBlockingQueue<>());
    }

    /** Sends SIGKILL, and reads the remaining replies. */
    void kill() throws InterruptedException {
        // Process.destroyForcibly would close the pipe and lose what is still in it.
        process.toHandle().destroyForcibly();
        assertTrue(process.waitFor(1, TimeUnit.MINUTES));
        assertEquals(KILLED, process.exitValue());
        reader.join(TimeUnit.MINUTES.toMillis(1));
    }
}
