// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java silently ignores a command for a method that has been renamed. */
class CompilerCommandsTest {
    private static final Path FILE = Path.of("../admin-cli/src/dist/lib/compiler-commands");

    static Stream<String> methods() throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> line.startsWith("dontinline "))
                .map(line -> line.substring(line.indexOf(' ') + 1));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void a_command_names_a_method_that_exists(String name) throws ClassNotFoundException {
        int separator = name.indexOf("::");
        assertTrue(Stream.of(Class.forName(name.substring(0, separator)).getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(name.substring(separator + 2))));
    }
}
