// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ShownTextTest {
    @Test
    void a_name_of_200_bytes_is_shown_whole() {
        assertEquals('"' + "a".repeat(200) + '"', ShownText.quoted("a".repeat(200)));
    }

    @Test
    void names_that_differ_only_in_what_is_not_shown_read_differently() {
        String start = "\u20ac".repeat(5000);
        assertNotEquals(ShownText.quoted(start + "DE"), ShownText.quoted(start + "DK"));
        assertNotEquals(ShownText.quoted("a'b"), ShownText.quoted("a\"b"));
        assertTrue(ShownText.cut(start, 1024).getBytes(UTF_8).length <= 1024);
    }
}
