// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;

/** Finds files by patterns with {@code *}, {@code ?} and {@code **}. The action has the same in {@code patterns.ts}. */
final class FilePatterns {
    private static final Pattern WILDCARD = Pattern.compile("[*?]");

    private FilePatterns() {}

    /** The files that the patterns select, sorted. One that begins with {@code !} takes away from those before it. */
    static List<Path> select(List<String> patterns) {
        Set<Path> selected = new TreeSet<>();
        for (String pattern : patterns) {
            if (pattern.startsWith("!")) {
                matches(pattern.substring(1)).forEach(selected::remove);
                continue;
            }
            List<Path> found = matches(pattern);
            if (found.isEmpty()) {
                throw new CliException(ExitCode.NOT_FOUND, "no file matches " + pattern);
            }
            selected.addAll(found);
        }
        if (selected.isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, "the patterns leave no file to sign");
        }
        return List.copyOf(selected);
    }

    private static List<Path> matches(String pattern) {
        String text = pattern.replace('\\', '/').replaceFirst("(^|/)\\*\\*$", "$1**/*");
        int start = text.lastIndexOf('/', WILDCARD.split(text, 2)[0].length()) + 1;
        List<Path> found = new ArrayList<>();
        add(
                found,
                Path.of(text.substring(0, start)),
                List.of(text.substring(start).split("/+")));
        return found;
    }

    private static void add(List<Path> found, Path here, List<String> segments) {
        if (segments.isEmpty()) {
            if (Files.isRegularFile(here)) {
                found.add(here.normalize());
            }
            return;
        }
        String segment = segments.get(0);
        List<String> rest = segments.subList(1, segments.size());
        if (!WILDCARD.matcher(segment).find()) {
            add(found, here.resolve(segment), rest);
        } else if (segment.equals("**")) {
            add(found, here, rest);
            // A link to a folder is not followed here, since it can lead in a circle.
            entries(here, "*").stream()
                    .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                    .forEach(folder -> add(found, folder, segments));
        } else {
            entries(here, segment).forEach(entry -> add(found, entry, rest));
        }
    }

    /** A folder's entries whose name fits. As in a shell, only a pattern that begins with a dot finds hidden ones. */
    private static List<Path> entries(Path folder, String segment) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        Pattern form = Pattern.compile(
                (segment.startsWith(".") ? "" : "(?!\\.)")
                        + Pattern.quote(segment)
                                .replaceAll("\\*+", "\\\\E.*\\\\Q")
                                .replace("?", "\\E.\\Q"),
                Pattern.DOTALL);
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(entry ->
                            form.matcher(String.valueOf(entry.getFileName())).matches())
                    .toList();
        } catch (IOException e) {
            throw TextFile.unreadable(folder, e);
        }
    }
}
