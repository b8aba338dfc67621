// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.loop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * What the last successful compilation of a source set read and wrote, as checksums. A later compilation that fails or is
 * interrupted needs no repair, because the classes that it touched no longer match.
 *
 * @param settings the checksum of the JDK, the options and the libraries
 * @param sources for each source file, the checksum of its text together with its classes
 * @param apis for each class and package of the project that the set can see, the checksum of its API
 */
record BuildState(long settings, Map<String, Long> sources, Map<String, Long> apis) {
    /** Reads the state. It is empty if the file is missing or was written with other settings. */
    static BuildState read(Path file, long settings) throws IOException {
        BuildState state = new BuildState(settings, new HashMap<>(), new HashMap<>());
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        // The settings come last, so that a file which was cut short counts as missing.
        if (!lines.isEmpty() && lines.get(lines.size() - 1).equals(Long.toString(settings))) {
            for (String line : lines.subList(0, lines.size() - 1)) {
                String[] words = line.split(" ", 3);
                (words[0].equals("source") ? state.sources : state.apis).put(words[2], Long.valueOf(words[1]));
            }
        }
        return state;
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        sources.forEach((name, checksum) -> lines.add("source " + checksum + " " + name));
        apis.forEach((name, checksum) -> lines.add("api " + checksum + " " + name));
        lines.add(Long.toString(settings));
        Files.move(Files.write(Path.of(file + ".new"), lines), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns 64 bits from two different CRCs. SHA-256 would take seconds in a JVM that has only just started. */
    static long checksum(byte[] bytes) {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        high.update(bytes);
        low.update(bytes);
        return high.getValue() << 32 | low.getValue();
    }

    static long checksum(String text) {
        return checksum(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the checksum of two checksums, in their order. */
    static long combine(long first, long second) {
        return 31 * first + second;
    }
}
