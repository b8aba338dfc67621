// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.crash;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.input.ConsoleTerminal;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** The {@code ferrohsm} command in this process, with a home folder and a store. */
record Commands(Path home, String store) {
    Map<String, String> environment() {
        return Map.of(
                "HOME",
                home.toString(),
                "FERROHSM_CONF",
                home.resolve("conf").toString(),
                "FERROHSM_STORE",
                store,
                "OLD",
                Operations.OLD_PIN,
                "NEW",
                Operations.NEW_PIN);
    }

    Path backup() {
        return home.resolve("backup");
    }

    /** Returns what the command prints. Only {@code last} can contain spaces. */
    String run(String line, String... last) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] words =
                Stream.concat(Stream.of(line.split(" ")), Stream.of(last)).toArray(String[]::new);
        int code = Main.run(words, environment(), new PrintWriter(out), new PrintWriter(err), new ConsoleTerminal());
        if (code != 0) {
            throw new CliException(ExitCode.of(code), line + ": " + err + out);
        }
        return out.toString();
    }
}
