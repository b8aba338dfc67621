// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.core.secret.UnicodeForms;
import org.ferrohsm.core.text.TextLines;

/**
 * Handles JSON that was copied from a web page, a chat or a word processor, and may have gained invisible or
 * typographic characters.
 */
final class PastedJson {
    private PastedJson() {}

    /**
     * Removes blanks from the end of each line. This changes no value, because a JSON string cannot span lines, and it
     * keeps the line numbers.
     */
    static byte[] withoutTrailingBlanks(byte[] json) {
        // Leave UTF-16 alone. It has zero bytes, and the parser detects it by itself.
        if (!UnicodeForms.isUtf8(json) || (json.length > 1 && (json[0] == 0 || json[1] == 0))) {
            return json;
        }
        return Arrays.stream(new String(json, UTF_8).split("\r\n|\r|\n", -1))
                .map(TextLines::withoutTrailingBlanks)
                .collect(Collectors.joining("\n"))
                .getBytes(UTF_8);
    }

    /**
     * Returns an error message about the first non-ASCII character of a line that is outside any string. Such a
     * character may look like a blank or a quote.
     */
    static Optional<String> strayCharacter(byte[] json, int line) {
        if (line < 1 || !UnicodeForms.isUtf8(json)) {
            return Optional.empty();
        }
        String text =
                new String(json, UTF_8).lines().skip(line - 1L).findFirst().orElse("");
        boolean inString = false;
        boolean escaped = false;
        int[] characters = text.codePoints().toArray();
        for (int column = line == 1 && text.startsWith("\uFEFF") ? 1 : 0; column < characters.length; column++) {
            int character = characters[column];
            if (!inString && character > '~') {
                String name = Objects.toString(Character.getName(character), "character")
                        .toLowerCase(Locale.ROOT);
                return Optional.of("the %s (U+%04X) in column %d is not allowed: use plain spaces and straight quotes"
                        .formatted(name, character, column + 1));
            }
            inString ^= character == '"' && !escaped;
            escaped = character == '\\' && !escaped;
        }
        return Optional.empty();
    }
}
