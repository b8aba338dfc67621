// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.CommandWords;
import org.ferrohsm.cli.input.RememberingTerminal;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.ExitFailure;
import org.ferrohsm.core.text.SmallText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code shell}. */
@Command(
        name = "shell",
        description =
                "runs many commands, one per line and without `ferrohsm`; starts once, and asks for each" + " PIN once")
public final class Shell extends Verb {
    private static final List<String> LEAVE = List.of("exit", "quit");

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "a file of commands (- for standard input); stops at the first that fails")
    @Nullable
    Path file;

    Shell(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        Map<String, String> environment = new HashMap<>(invocation.environment());
        invocation.options().describe(environment);
        try (RememberingTerminal terminal = new RememberingTerminal(invocation.terminal())) {
            if (file == null) {
                return typed(environment, terminal);
            }
            return file.toString().equals("-")
                    ? DataFiles.read(
                            null,
                            in -> lines(
                                    SmallText.clean(in.readAllBytes(), "standard input")
                                            .lines()
                                            .toList(),
                                    environment,
                                    terminal))
                    : lines(TextFile.text(file).lines().toList(), environment, terminal);
        }
    }

    private ExitCode typed(Map<String, String> environment, RememberingTerminal terminal) {
        if (!terminal.isWatched()) {
            throw new CliException(
                    ExitCode.USAGE, "there is no terminal: run `ferrohsm shell FILE` to read the commands from a file");
        }
        for (Optional<String> line = terminal.line("ferrohsm> ");
                line.isPresent() && !LEAVE.contains(line.get().strip());
                line = terminal.line("ferrohsm> ")) {
            run(line.get(), environment, terminal);
        }
        return ExitCode.OK;
    }

    private ExitCode lines(List<String> lines, Map<String, String> environment, RememberingTerminal terminal) {
        for (int i = 0; i < lines.size(); i++) {
            int code = run(lines.get(i), environment, terminal);
            if (code != 0) {
                throw new CliException(
                        ExitCode.of(code),
                        "line " + (i + 1) + " failed, and the lines after it were not run: " + lines.get(i));
            }
        }
        return ExitCode.OK;
    }

    private int run(String line, Map<String, String> environment, RememberingTerminal terminal) {
        try {
            List<String> words = CommandWords.of(line);
            int code = words.isEmpty() ? 0 : invocation.runner().run(invocation, words, environment, terminal);
            if (code == ExitCode.PIN_INCORRECT.code() || words.contains("set-pin")) {
                terminal.forget();
            }
            return code;
        } catch (CliException e) {
            invocation.output().error(new ExitFailure(e.exit().code(), null, String.valueOf(e.getMessage())));
            return e.exit().code();
        }
    }
}
