// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.util.regex.Pattern;

/** Makes text from other people and programs safe to print on a terminal or in a log. */
public final class Printable {
    /** Control and format characters, line and paragraph separators, lone surrogates, and invisible letters. */
    private static final Pattern UNSAFE =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\x{2028}\\x{2029}\\x{34f}\\x{115f}\\x{1160}\\x{3164}\\x{ffa0}]");

    private Printable() {}

    /** The text on one line, with unsafe characters written as {@code \}{@code u{202e}}. */
    public static String line(String text) {
        return escape(UNSAFE, text);
    }

    /** Writes each character that {@code characters} matches as {@link #line} does. */
    public static String escape(Pattern characters, String text) {
        return characters
                .matcher(text)
                .replaceAll(
                        found -> "\\\\u{" + Integer.toHexString(found.group().codePointAt(0)) + "}");
    }

    /** Whether {@link #line} escapes this character when it stands alone, as it does every surrogate. */
    public static boolean isUnsafe(char character) {
        return (character < ' ' || character > '~')
                && UNSAFE.matcher(String.valueOf(character)).matches();
    }
}
