// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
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

    /** A verb links to an earlier one of its noun instead of repeating this many characters of explanations. */
    private static final int LONG = 50;

    /** The parameters that select a token or a key, by their descriptions, and the options that come with each. */
    private static final Map<String, Set<String>> SELECTORS = Map.of(
            "the token, as with --token", Set.of("--token"),
            "the key's label, as with --label", Set.of("--label", "--id", "--unique-id"));

    /** The page's introduction says this for all secrets. */
    private static final String SOURCES = ": env:NAME or file:PATH( \\(default: prompt\\))?";

    private static final Pattern CODE_OR_OPTION = Pattern.compile("`[^`]*`|--output json|--[a-z][a-z0-9-]*");

    /** The launcher starts other programs for two of these, so the page describes them by hand. */
    private static final Set<String> LEFT_OUT = Set.of("daemon", "serve", "help");

    /** For example {@code --out}, {@code --out FILE} and {@code a new file}. */
    private record Argument(String name, String usage, String meaning, boolean required) {
        boolean isOption() {
            return name.startsWith("--");
        }

        String explained() {
            return code(usage) + ": " + markdown(meaning);
        }
    }

    private final CommandLine root;
    private final List<CommandSpec> nouns;
    private final Set<Argument> common;
    private final StringBuilder page = new StringBuilder();

    private CommandReference(CommandLine root) {
        this.root = root;
        nouns = Descriptions.commands(root).stream()
                .filter(noun -> !LEFT_OUT.contains(noun.name()))
                .toList();
        common = nouns.stream()
                .flatMap(noun -> Descriptions.commands(noun.commandLine()).stream())
                .flatMap(CommandReference::arguments)
                .filter(Argument::isOption)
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
                        .map(noun ->
                                link(noun.name()) + " | " + noun.usageMessage().description()[0]));
        paragraph("## Common options");
        paragraph("Every command takes these:");
        list(Descriptions.options(root.getCommandSpec()).stream()
                .map(option -> argument(option).explained()));
        paragraph("These mean the same wherever a command has them without an explanation:");
        list(common.stream().map(Argument::explained).sorted());
        paragraph(
                "A command with `[TOKEN]` takes the token there or with `--token`. A command with `[NAME]` takes a key's"
                        + " label there, or selects the key with `--label`, `--id` or `--unique-id`.");
        nouns.forEach(this::noun);
        paragraph("## Exit codes");
        table(
                "code",
                root.getCommandSpec().usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> code.getKey() + " | " + markdown(code.getValue())));
        return page.toString();
    }

    private void noun(CommandSpec noun) {
        Map<String, String> explainedAt = new HashMap<>();
        paragraph("## " + noun.name());
        if (noun.subcommands().isEmpty()) {
            verb(noun, noun.name(), explainedAt);
        }
        for (CommandSpec verb : Descriptions.commands(noun.commandLine())) {
            String title = noun.name() + " " + verb.name();
            paragraph("### " + title);
            verb(verb, title, explainedAt);
        }
    }

    private void verb(CommandSpec verb, String title, Map<String, String> explainedAt) {
        Set<String> implied = arguments(verb)
                .flatMap(argument -> SELECTORS.getOrDefault(argument.meaning(), Set.of()).stream())
                .collect(Collectors.toSet());
        List<Argument> arguments = arguments(verb)
                .filter(argument -> !implied.contains(argument.name()))
                .toList();
        String does = Descriptions.of(verb);

        paragraph(code(verb.qualifiedName() + synopsis(arguments)));
        paragraph(
                markdown(Character.toUpperCase(does.charAt(0)) + does.substring(1) + (does.endsWith(".") ? "" : ".")));
        explain(
                arguments.stream()
                        .filter(argument -> !common.contains(argument) && !SELECTORS.containsKey(argument.meaning()))
                        .toList(),
                title,
                explainedAt);
        String others = arguments.stream()
                .filter(common::contains)
                .map(argument -> code(argument.name()))
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            paragraph("[Common options](#common-options): " + others);
        }
    }

    /** {@code explainedAt} has the title of the verb that first gave each explanation. */
    private void explain(List<Argument> arguments, String title, Map<String, String> explainedAt) {
        Map<String, List<Argument>> byVerb = arguments.stream()
                .collect(Collectors.groupingBy(
                        argument -> explainedAt.computeIfAbsent(argument.explained(), first -> title),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<Argument> here = new ArrayList<>(arguments);
        List<String> links = new ArrayList<>();
        byVerb.forEach((other, repeated) -> {
            if (!other.equals(title)
                    && repeated.stream()
                                    .mapToInt(each -> each.meaning().length())
                                    .sum()
                            >= LONG) {
                here.removeAll(repeated);
                links.add(repeated.stream().map(each -> code(each.usage())).collect(Collectors.joining(", "))
                        + ": as for " + link(other));
            }
        });
        list(Stream.concat(here.stream().map(Argument::explained), links.stream()));
    }

    /** Names the parameters and the required options. */
    private static String synopsis(List<Argument> arguments) {
        return arguments.stream()
                .sorted(Comparator.comparing(argument -> argument.isOption() && !argument.required()))
                .map(argument -> argument.required()
                        ? " " + argument.usage()
                        : " [" + (argument.isOption() ? "OPTIONS" : argument.usage()) + "]")
                .distinct()
                .collect(Collectors.joining());
    }

    /** A verb's parameters, then the options that not every verb has. */
    private static Stream<Argument> arguments(CommandSpec verb) {
        Stream<OptionSpec> options = Descriptions.options(verb).stream()
                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp());
        return Stream.concat(verb.positionalParameters().stream(), options).map(CommandReference::argument);
    }

    private static Argument argument(ArgSpec spec) {
        // The members of a group are alternatives.
        boolean required = spec.required() && spec.group() == null;
        if (spec instanceof OptionSpec option) {
            String usage = option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
            return new Argument(
                    option.longestName(), usage, Descriptions.of(option).replaceAll(SOURCES, ""), required);
        }
        String usage = spec.paramLabel() + (spec.isMultiValue() ? "..." : "");
        return new Argument(spec.paramLabel(), usage, String.join(" ", spec.description()), required);
    }

    private void table(String heading, Stream<String> rows) {
        paragraph("| " + heading + " | meaning |\n|---|---|"
                + rows.map(row -> "\n| " + row + " |").collect(Collectors.joining()));
    }

    private void list(Stream<String> items) {
        String lines = items.map(item -> "- " + item).collect(Collectors.joining("\n"));
        if (!lines.isEmpty()) {
            paragraph(lines);
        }
    }

    private void paragraph(String text) {
        page.append('\n').append(text).append('\n');
    }

    private static String link(String title) {
        return "[" + title + "](#" + title.replace(' ', '-') + ")";
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    /** Shows the names of options as code, and the paths of pages as links. */
    private static String markdown(String text) {
        return CODE_OR_OPTION
                .matcher(text)
                .replaceAll(found -> found.group().startsWith("`") ? "$0" : "`$0`")
                .replaceAll("docs/([a-z0-9/-]+\\.md)", "[$0](../$1)");
    }
}
