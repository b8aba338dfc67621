// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Stack;
import org.ferrohsm.core.backup.ArchiveFile;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Reads an option that names files of the log. A folder stands for the archives that {@code ferrohsm maintain} has put there. */
public final class LogFiles implements IParameterConsumer {
    // The interface has a Stack.
    @SuppressWarnings("JdkObsolete")
    @Override
    public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
        if (words.isEmpty() || command.optionsMap().containsKey(words.peek())) {
            throw new ParameterException(
                    command.commandLine(), "Missing required parameter for option " + name(option) + " (FILE)");
        }
        String word = words.pop();
        try {
            Path path = Path.of(word);
            List<Path> files = new ArrayList<>(Objects.requireNonNullElse(option.<List<Path>>getValue(), List.of()));
            files.addAll(Files.isDirectory(path) ? ArchiveFile.inFolder(path) : List.of(path));
            option.setValue(files);
        } catch (IOException | InvalidPathException e) {
            throw new ParameterException(command.commandLine(), "cannot read " + word + ": " + e.getMessage(), e);
        }
    }

    private static String name(ArgSpec option) {
        return "'" + ((OptionSpec) option).longestName() + "'";
    }
}
