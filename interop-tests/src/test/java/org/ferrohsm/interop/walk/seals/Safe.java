// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.seals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** The key files that the operator has copied. The operator reads no manual, and copies only what a command says to copy. */
final class Safe {
    static final String CONFIGURATION = ".config/ferrohsm";

    private static final Pattern ADVICE = Pattern.compile("(?i)\\b(copy|keep)\\b");

    /** By their path below the home folder. */
    private final Map<String, byte[]> files = new HashMap<>();

    /** The key files of seals on a machine, by their path below its home folder. */
    static Set<String> keyFiles(Node node) {
        Path home = node.file("");
        try (Stream<Path> all = Files.walk(home)) {
            return all.map(file -> home.relativize(file).toString())
                    .filter(file -> file.startsWith(CONFIGURATION) && file.matches(".*/(seal|seals/.*)\\.key"))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void follow(Node node, Answer answer) {
        for (String file : keyFiles(node)) {
            if (answer.text().contains(node.file(file).toString())
                    && ADVICE.matcher(answer.text()).find()) {
                files.put(file, Node.unchecked(() -> Files.readAllBytes(node.file(file))));
            }
        }
    }

    void forget(String file) {
        files.remove(file);
    }

    boolean has(String file) {
        return files.containsKey(file);
    }

    /** Gives a machine the key files of these seals, as far as they were copied. */
    void equip(Node node, Collection<Seal> seals) {
        for (Seal seal : seals) {
            byte[] content = files.get(seal.keyFile());
            if (content != null && Files.notExists(node.file(seal.keyFile()))) {
                node.write(seal.keyFile(), content);
            }
        }
    }
}
