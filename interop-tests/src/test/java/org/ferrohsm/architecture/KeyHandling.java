// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list in key-handling.txt, which explains its own format.
 *
 * @param classes the names of the classes below {@code org.ferrohsm}, by the heading that they stand under
 * @param exits the rows that say how keys leave
 * @param libraries the rows of the daemon's libraries
 */
record KeyHandling(Map<String, List<String>> classes, List<List<String>> exits, List<List<String>> libraries) {
    static final String FILE = "key-handling.txt";

    /** The packages of {@code org.ferrohsm.core} that decide who may use a key, and only ask for results. */
    static final List<String> FEATURES = List.of(
            "access",
            "admin.local",
            "anchor",
            "apply",
            "findings",
            "governance",
            "governance.approval",
            "governance.change",
            "governance.content",
            "governance.module",
            "governance.policy",
            "issuer",
            "keyring",
            "lifecycle",
            "maintenance.upkeep",
            "named",
            "openpgp",
            "operation",
            "overview",
            "profile",
            "protection",
            "revocation",
            "signing",
            "webhook");

    static KeyHandling read() {
        KeyHandling list = new KeyHandling(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
        String heading = "";
        for (String line : lines(Path.of("src/test/resources", FILE))) {
            if (line.startsWith("[")) {
                heading = line.substring(1, line.length() - 1);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                switch (heading) {
                    case "exits" -> list.exits.add(List.of(line.split(" \\| ", -1)));
                    case "libraries" -> list.libraries.add(List.of(line.split(" \\| ", -1)));
                    default ->
                        list.classes
                                .computeIfAbsent(heading, any -> new ArrayList<>())
                                .add(line);
                }
            }
        }
        return list;
    }

    Set<String> allClasses() {
        return classes.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** The classes that use a way in, with the ways. A nested class counts as the one that has its file. */
    static Map<String, Set<WayIn>> users(Iterable<JavaClass> types) {
        Map<String, Set<WayIn>> users = new TreeMap<>();
        for (JavaClass type : types) {
            WayIn.usedBy(type)
                    .forEach(way -> users.computeIfAbsent(nameOf(type), any -> EnumSet.noneOf(WayIn.class))
                            .add(way));
        }
        return users;
    }

    static String nameOf(JavaClass type) {
        return type.getName().substring("org.ferrohsm.".length()).replaceFirst("\\$.*", "");
    }

    static boolean isOfAFeature(String name) {
        return name.startsWith("core.") && FEATURES.contains(name.substring("core.".length(), name.lastIndexOf('.')));
    }

    static String moduleOf(String name) {
        return ProductClasses.moduleOf(ProductClasses.CLASSES.get("org.ferrohsm." + name));
    }

    /** The lines of a class's source file; 0 if it is generated. */
    static int length(String name) {
        Path source = Path.of("..", moduleOf(name), "src/main/java/org/ferrohsm", name.replace('.', '/') + ".java");
        return Files.exists(source) ? lines(source).size() : 0;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
