// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.ferrohsm.architecture.ProductClasses.CLASSES;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the generated parts of docs/assessor/code.md, each between two comments that name it. */
record AssessorPage(KeyHandling list) {
    private static final Pattern PART =
            Pattern.compile("<!-- generated: ([a-z]+) -->\n.*?<!-- end -->", Pattern.DOTALL);

    String refresh(String page) {
        return PART.matcher(page)
                .replaceAll(part -> Matcher.quoteReplacement(
                        "<!-- generated: " + part.group(1) + " -->\n" + render(part.group(1)) + "<!-- end -->"));
    }

    private String render(String part) {
        return switch (part) {
            case "summary" -> summary();
            case "features" -> features();
            case "ways" ->
                Arrays.stream(WayIn.values())
                        .map(way -> "- " + way.description + "\n")
                        .collect(joining());
            case "classes" ->
                list.classes().entrySet().stream().map(AssessorPage::section).collect(joining("\n"));
            case "exits" -> table(Stream.of("what leaves", "how", "only if", "code"), list.exits().stream());
            case "libraries" -> table(Stream.of("library", "for", "sees keys"), list.libraries().stream());
            default -> throw new IllegalArgumentException("the page has an unknown part " + part);
        };
    }

    private String summary() {
        List<String> all = names().filter(AssessorPage::isInDaemon).toList();
        List<String> listed = all.stream().filter(list.allClasses()::contains).toList();
        return "The daemon has %s of our Java. The %d classes in it that can see a secret have %s.\n"
                .formatted(lines(all), listed.size(), lines(listed));
    }

    private static String features() {
        List<String> core = names().filter(name -> KeyHandling.moduleOf(name).equals("hsm-core"))
                .toList();
        return "Of `hsm-core`, with %s, these packages have %s and no listed class: %s.\n"
                .formatted(
                        lines(core),
                        lines(core.stream().filter(KeyHandling::isOfAFeature).toList()),
                        KeyHandling.FEATURES.stream()
                                .map(name -> "`" + name + "`")
                                .collect(joining(", ")));
    }

    private static Stream<String> names() {
        return CLASSES.stream().map(KeyHandling::nameOf).distinct();
    }

    private static boolean isInDaemon(String name) {
        return !WayIn.OUTSIDE_THE_DAEMON.contains(KeyHandling.moduleOf(name));
    }

    private static String section(Map.Entry<String, List<String>> section) {
        Map<String, String> byPackage = section.getValue().stream()
                .sorted()
                .collect(groupingBy(
                        name -> "`" + name.substring(0, name.lastIndexOf('.')) + "` in " + KeyHandling.moduleOf(name),
                        TreeMap::new,
                        mapping(name -> name.substring(name.lastIndexOf('.') + 1), joining(", "))));
        return "### " + section.getKey() + "\n\nThey have " + lines(section.getValue()) + ".\n\n"
                + table(
                        Stream.of("package", "classes"),
                        byPackage.entrySet().stream().map(row -> List.of(row.getKey(), row.getValue())));
    }

    private static String lines(Collection<String> names) {
        int lines = names.stream().mapToInt(KeyHandling::length).sum();
        return String.format(Locale.ROOT, "about %,d lines", Math.round(lines / 100.0) * 100);
    }

    private static String table(Stream<String> heads, Stream<List<String>> rows) {
        List<String> head = heads.toList();
        return row(head) + "|" + "---|".repeat(head.size()) + "\n"
                + rows.map(AssessorPage::row).collect(joining());
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
