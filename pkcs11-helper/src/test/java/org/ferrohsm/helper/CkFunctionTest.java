// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class CkFunctionTest {
    @Test
    void each_function_is_where_the_specification_has_it() throws IOException {
        // The table's heading takes the place of the list's version.
        List<String> words = Files.readAllLines(Path.of("../pkcs11-native/spec/functions.csv")).stream()
                .map(line -> line.split(",", -1)[0])
                .toList();
        for (CkFunction function : CkFunction.values()) {
            assertEquals(words.indexOf(function.name()) * (long) Long.BYTES, function.offset(), function.name());
        }
    }
}
