// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.help;

import java.util.Comparator;
import java.util.List;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What commands and options say of themselves. */
final class Descriptions {
    private static final String CANDIDATES = "${COMPLETION-CANDIDATES}";

    private Descriptions() {}

    /** The first line is a phrase without a full stop, and any others are sentences. */
    static String of(CommandSpec command) {
        List<String> lines = List.of(command.usageMessage().description());
        return lines.size() < 2
                ? String.join("", lines)
                : lines.get(0) + ". " + String.join(" ", lines.subList(1, lines.size()));
    }

    static String of(OptionSpec option) {
        String text = String.join(" ", option.description());
        return text.contains(CANDIDATES) ? text.replace(CANDIDATES, String.join(", ", values(option))) : text;
    }

    /** The values that an option takes, if they can be listed. */
    static List<String> values(OptionSpec option) {
        Iterable<String> candidates = option.completionCandidates();
        return candidates == null
                ? List.of()
                : StreamSupport.stream(candidates.spliterator(), false).toList();
    }

    /** What is to be seen of a command's options, in the order of the alphabet. */
    static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .toList();
    }

    /** A noun's verbs, or the commands of the whole. */
    static List<CommandSpec> commands(CommandLine line) {
        // An alias is another entry for the same command.
        return line.getSubcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .toList();
    }

    /** Whether an option's value is a file. */
    static boolean isFile(OptionSpec option) {
        return option.paramLabel().equals("FILE");
    }
}
