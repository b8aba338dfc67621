// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs other products' tools in a folder. {@code $1} is the user PIN. */
final class Script {
    private Script() {}

    static void run(Path folder, String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("timeout", "120", "sh", "-ec", script, "sh", Operator.PIN)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        shell.getOutputStream().close();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor(), output);
    }
}
