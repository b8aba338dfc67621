// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConditionTest {
    @Test
    void the_reference_has_exactly_these_conditions() throws IOException {
        assertEquals(
                Stream.of(Condition.values())
                        .map(each -> "| `" + each + "` | " + each.statement() + " |")
                        .collect(Collectors.joining("\n")),
                Files.readAllLines(Path.of("../docs/reference/protection.md")).stream()
                        .dropWhile(line -> !line.equals("## Conditions"))
                        .takeWhile(line -> !line.equals("## What cannot be checked"))
                        .filter(line -> line.startsWith("| `"))
                        .collect(Collectors.joining("\n")));
    }
}
