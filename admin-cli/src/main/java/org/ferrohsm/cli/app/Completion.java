// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.help.FishCompletion;
import org.ferrohsm.cli.help.ManPages;
import org.ferrohsm.cli.help.ZshCompletion;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code completion}. */
@Command(name = "completion", description = "prints a script that completes this command in a shell")
public final class Completion extends Verb {
    @Parameters(arity = "0..1", paramLabel = "SHELL", description = "bash, zsh or fish")
    String shell = "";

    @Option(names = "--man", paramLabel = "FOLDER", hidden = true, description = "writes man pages to a folder")
    @Nullable
    Path manual;

    Completion(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        CommandLine root = FerroHsm.commandLine(invocation);
        if (manual != null) {
            try {
                ManPages.write(root, manual);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return ExitCode.OK;
        }
        invocation
                .out()
                .println(
                        switch (shell) {
                            case "bash" -> AutoComplete.bash("ferrohsm", root);
                            case "zsh" -> ZshCompletion.of(root);
                            case "fish" -> FishCompletion.of(root);
                            default ->
                                throw new CliException(
                                        ExitCode.USAGE,
                                        "there is no completion for \"" + shell + "\": use bash, zsh or fish");
                        });
        return ExitCode.OK;
    }
}
