// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the simulator's tables, whose cells are separated by bars. */
final class Tables {
    static final Path FOLDER = Path.of("src/test/resources/simulator");

    private Tables() {}

    static List<List<String>> read(String name) {
        return Folders.text(FOLDER.resolve(name))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Tables::cells)
                .toList();
    }

    /** For each word in a table's second column, the first cell of its row. */
    static Map<String, String> byWord(String name) {
        return read(name).stream()
                .flatMap(cells -> words(cells.get(1)).stream().map(word -> Map.entry(word, cells.get(0))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static List<String> cells(String line) {
        return Stream.of(line.split("\\|", -1)).map(String::strip).toList();
    }

    static List<String> words(String cell) {
        return cell.isEmpty() ? List.of() : List.of(cell.split(" +"));
    }

    /** The rows of the product's tables that have no move, each for a stated reason. */
    static List<String> unplayed() {
        return read("unplayed.txt").stream()
                .flatMap(cells -> words(cells.get(0)).stream())
                .toList();
    }
}
