// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HolderNamesTest {
    private static final List<String> PEOPLE =
            List.of("ann.smith", "annsmith", "ann", "smith", "asmith", "anns", "a", "anna", "ann.jones", "as1974");

    @Test
    void a_word_of_two_alphabets_is_no_name() {
        assertEquals(
                List.of(false, true),
                List.of(HolderNames.isName("\u0430nn"), HolderNames.isName("\u0430\u043d\u043d")));
    }

    @Test
    void a_space_separates_names_only_in_a_list_without_commas() {
        assertEquals(List.of("Ann Smith", "Bob", "Eve"), HolderNames.parse(" Ann  Smith,Bob ; Eve,"));
        assertEquals(List.of("ann", "bob", "eve"), HolderNames.parse("ann bob eve"));
        for (List<String> names : List.of(List.of("Ann Smith", "Bob"), List.of("ann", "bob"))) {
            assertEquals(names, HolderNames.parse(HolderNames.join(names)));
        }
    }

    @Test
    void a_name_is_the_same_in_another_spelling_and_only_alike_if_it_is_shortened() {
        assertEquals(
                PEOPLE.subList(0, 2),
                PEOPLE.stream()
                        .filter(each -> HolderNames.areSame("Änn Smith", each))
                        .toList());
        assertEquals(
                PEOPLE.subList(0, 6),
                PEOPLE.stream()
                        .filter(each -> HolderNames.areAlike("Änn Smith", each))
                        .toList());
    }

    @Test
    void the_stored_holders_have_format_1() throws IOException {
        ShareHolders holders = new ShareHolders(
                        "a3ba5a0ca606522c", 1767225600000L, List.of("Ann Smith", "bob"), List.of())
                .noting(UUID.fromString("78553d60-0c21-0ca3-bfda-01463511b935"), List.of("ann", "eve"));
        try (InputStream golden = getClass().getResourceAsStream("holders-1.txt")) {
            byte[] stored = golden.readAllBytes();
            assertArrayEquals(stored, holders.encode());
            assertEquals(Optional.of(holders), ShareHolders.decode(stored));
            String forged = new String(stored, UTF_8).replace("bob", "$(bob)");
            assertEquals(Optional.empty(), ShareHolders.decode(forged.getBytes(UTF_8)));
        }
    }
}
