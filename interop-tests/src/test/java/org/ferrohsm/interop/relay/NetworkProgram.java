// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.interop.fixture.CPrograms;
import org.ferrohsm.interop.fixture.Home;
import org.ferrohsm.interop.fixture.Product;
import org.ferrohsm.interop.fixture.Sanitized;

/** The C program in src/test/c/network. The property {@code network.sanitizer}, asan, tsan or none, runs it with that one. */
final class NetworkProgram implements Driver {
    static final String SANITIZER = System.getProperty("network.sanitizer", "");

    private final Process process;
    private final BufferedReader lines;
    private final Writer input;
    private final StringBuilder said = new StringBuilder();

    NetworkProgram(Home machine, String scenario, String usualSanitizer) throws IOException {
        String sanitizer = SANITIZER.isEmpty() ? usualSanitizer : SANITIZER;
        Sanitized built = sanitizer.isEmpty() || sanitizer.equals("none")
                ? new Sanitized(Product.built().library(), "")
                : Sanitized.with(sanitizer);
        ProcessBuilder command = new ProcessBuilder(
                        "timeout",
                        "-s",
                        "KILL",
                        "300",
                        "env",
                        "LD_PRELOAD=" + built.runtime(),
                        CPrograms.named("network").toString(),
                        built.library().toString(),
                        scenario)
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().putAll(machine.environment());
        process = command.start();
        lines = process.inputReader(UTF_8);
        input = process.outputWriter(UTF_8);
    }

    /** The program as the driver of the failover cases. */
    static Driver driver(Path remote, Map<String, String> settings) {
        try {
            Home machine = new Home(Files.createTempDirectory(remote.getParent(), "machine"))
                    .with("FERROHSM_REMOTE", remote.toString())
                    .with("FERROHSM_DEBUG", "1");
            machine.configure(settings.entrySet().stream()
                    .map(each -> each.getKey() + " = " + each.getValue() + "\n")
                    .collect(Collectors.joining()));
            return new NetworkProgram(machine, "driver", "asan");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What follows {@code start} in the next line that begins with it; null at the end. */
    String next(String start) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            said.append(line).append('\n');
            if (line.startsWith(start)) {
                return line.substring(start.length());
            }
        }
        return null;
    }

    void tell(String line) throws IOException {
        input.append(line).append('\n').flush();
    }

    @Override
    public String ask(String line) {
        try {
            said.append(line).append('\n');
            tell(line);
            String answer = next("= ");
            assertNotNull(answer, this::toString);
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(toString(), e);
        }
    }

    @Override
    public void close() {
        try (lines) {
            input.close();
            lines.lines().forEach(line -> said.append(line).append('\n'));
        } catch (IOException e) {
            throw new UncheckedIOException(toString(), e);
        }
        assertEquals(0, process.onExit().join().exitValue(), this::toString);
    }

    /** All that it has said. */
    @Override
    public String toString() {
        return said.toString();
    }
}
