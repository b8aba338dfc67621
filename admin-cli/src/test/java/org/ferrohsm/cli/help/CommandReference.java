// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The text of every {@code --help} as Markdown, for a page in docs/reference. */
final class CommandReference {
    /** An option that this many verbs have is explained only once. */
    private static final int COMMON = 10;

    /** The launcher starts other programs for two of these, so the page describes them by hand. */
    private static final Set<String> LEFT_OUT = Set.of("daemon", "serve", "help");

    private record Row(String name, String meaning) {}

    private final CommandLine root;
    private final List<CommandSpec> nouns;
    private final Set<Row> common;
    private final StringBuilder page = new StringBuilder();

    private CommandReference(CommandLine root) {
        this.root = root;
        nouns = Descriptions.commands(root).stream()
                .filter(noun -> !LEFT_OUT.contains(noun.name()))
                .toList();
        common = nouns.stream()
                .flatMap(noun -> Descriptions.commands(noun.commandLine()).stream())
                .flatMap(CommandReference::arguments)
                .filter(ArgSpec::isOption)
                .map(CommandReference::row)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(count -> count.getValue() >= COMMON)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    static String of(CommandLine root) {
        return new CommandReference(root).render();
    }

    private String render() {
        table(
                "noun",
                nouns.stream()
                        .map(noun -> new Row("[" + noun.name() + "](#" + noun.name() + ")", Descriptions.of(noun))));
        paragraph("All of them take these options:");
        table("option", Descriptions.options(root.getCommandSpec()).stream().map(CommandReference::row));
        paragraph("These options mean the same wherever a command lists them without an explanation:");
        table("option", common.stream().sorted(Comparator.comparing(Row::name).thenComparing(Row::meaning)));
        for (CommandSpec noun : nouns) {
            paragraph("## " + noun.name());
            if (noun.subcommands().isEmpty()) {
                verb(noun);
            }
            for (CommandSpec verb : Descriptions.commands(noun.commandLine())) {
                paragraph("### " + noun.name() + " " + verb.name());
                verb(verb);
            }
        }
        paragraph("## Exit codes");
        table(
                "code",
                root.getCommandSpec().usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> new Row(code.getKey(), code.getValue())));
        return page.toString();
    }

    private void verb(CommandSpec verb) {
        String synopsis = arguments(verb)
                .sorted(Comparator.comparing(argument -> argument.isOption() && !isRequired(argument)))
                .map(argument -> isRequired(argument) ? " " + usage(argument) : " [" + usage(argument) + "]")
                .collect(Collectors.joining());
        paragraph("`" + verb.qualifiedName() + synopsis + "`");
        String does = Descriptions.of(verb);
        paragraph(linked(Character.toUpperCase(does.charAt(0)) + does.substring(1) + (does.endsWith(".") ? "" : ".")));
        table("argument", arguments(verb).map(CommandReference::row).filter(row -> !common.contains(row)));
    }

    /** A verb's parameters, then the options that not every verb has. */
    private static Stream<ArgSpec> arguments(CommandSpec verb) {
        List<ArgSpec> arguments = new ArrayList<>(verb.positionalParameters());
        Descriptions.options(verb).stream()
                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .forEach(arguments::add);
        return arguments.stream();
    }

    /** The members of a group are alternatives. */
    private static boolean isRequired(ArgSpec argument) {
        return argument.required() && argument.group() == null;
    }

    private static String usage(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
        }
        return argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    }

    private static Row row(ArgSpec argument) {
        return new Row(
                "`" + usage(argument) + "`",
                argument instanceof OptionSpec option
                        ? Descriptions.of(option)
                        : String.join(" ", argument.description()));
    }

    private void table(String heading, Stream<Row> rows) {
        String lines = rows.map(row -> "\n| " + cell(row.name()) + " | " + cell(linked(row.meaning())) + " |")
                .collect(Collectors.joining());
        if (!lines.isEmpty()) {
            paragraph("| " + heading + " | meaning |\n|---|---|" + lines);
        }
    }

    private void paragraph(String text) {
        page.append('\n').append(text).append('\n');
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    private static String linked(String text) {
        return text.replaceAll("docs/([a-z0-9/-]+\\.md)", "[$0](../$1)");
    }
}
