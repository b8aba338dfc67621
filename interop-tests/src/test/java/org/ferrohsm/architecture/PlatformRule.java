// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what works on one platform only, or means less on another. It reads sources, because most of that is in strings. */
final class PlatformRule {

    /** The layer itself, and the parts that run on Linux only. */
    private static final Pattern EXEMPT =
            Pattern.compile("(platform|bridge|helper|rest|benchmarks|loop|cli/kubernetes|cli/server)/.*");

    private static final Pattern FORBIDDEN = Pattern.compile(String.join(
            "|",
            "\\bPosixFile|\\bAclEntry|\"(unix|posix|acl):\\w+\"",
            "\\.fileKey\\(\\)|\"/proc\\b|\"os\\.(name|arch)\"|\"getent\"",
            // On Windows, these files would get their folder's ACL.
            "\\bFiles?\\.createTemp(File|Directory)\\(",
            "\\bFiles\\.createLink\\(|\\bATOMIC_MOVE\\b"));

    private PlatformRule() {}

    /** Each as a file, a line number and the line. */
    static List<String> violations(Path project) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> modules = Files.list(project)) {
            for (Path module : modules.sorted().toList()) {
                Path root = module.resolve("src/main/java/org/ferrohsm");
                if (Files.isDirectory(root)) {
                    search(root, found);
                }
            }
        }
        return found;
    }

    private static void search(Path root, List<String> found) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                List<String> lines = EXEMPT.matcher(name).matches() ? List.of() : Files.readAllLines(file);
                for (int i = 0; i < lines.size(); i++) {
                    if (FORBIDDEN.matcher(lines.get(i)).find()) {
                        found.add(name + ":" + (i + 1) + " needs org.ferrohsm.platform: "
                                + lines.get(i).strip());
                    }
                }
            }
        }
    }
}
