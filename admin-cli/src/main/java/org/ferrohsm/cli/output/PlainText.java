// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.ferrohsm.core.text.Printable;

/**
 * Text as a terminal may show it. Programs choose the names of keys, files and purposes: whatever these hold, it moves no
 * cursor, hides nothing, turns no line round and begins no line that looks like one of ours.
 */
public final class PlainText {
    /** A blank that another one follows, or that is wider than a column: it would look like the gap between two cells. */
    private static final Pattern GAP = Pattern.compile("\\h(?=\\p{M}*\\h)|[\\x{2800}\\x{3000}]");

    /** The most columns that a name takes up in a sentence. */
    private static final int LONGEST_NAME = 64;

    /** From here on characters may take up two columns. */
    private static final int FIRST_WIDE = 0x1100;

    private PlainText() {}

    /** One line, in which what would act on a terminal is written as {@code \}{@code u{202e}}. */
    public static String line(String text) {
        return Printable.line(text);
    }

    /** A printable line as the cell of a table, where it must not pass for two cells. */
    static String cell(String line) {
        return Printable.escape(GAP, line);
    }

    /** The same for a JSON document, which stays one and says the same; its line breaks and tabs stay. */
    public static String json(String document) {
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < document.length(); i++) {
            char character = document.charAt(i);
            plain.append(
                    Printable.isUnsafe(character) && "\n\r\t".indexOf(character) < 0
                            ? jsonEscape(character)
                            : character);
        }
        return plain.toString();
    }

    static String jsonEscape(int character) {
        return "\\u%04x".formatted(character);
    }

    /** Several lines, of which each but the first is indented: none looks like the beginning of something else. */
    public static String paragraph(String text) {
        return String.join("\n  ", text.lines().map(PlainText::line).toList());
    }

    /** A name in quotes, cut if it is long; a quote in it does not end it. */
    public static String quoted(String name) {
        String plain = line(name).replace("\"", "\\u{22}");
        return "\""
                + (width(plain) <= LONGEST_NAME
                        ? plain
                        : folded(plain, LONGEST_NAME - 1).get(0) + "\u2026") + "\"";
    }

    /** Lines of at most so many columns, so that no terminal breaks them where it likes; broken between words if possible. */
    public static List<String> folded(String text, int columns) {
        List<String> lines = new ArrayList<>();
        text.lines().map(PlainText::line).forEach(whole -> {
            String rest = whole;
            while (width(rest) > columns) {
                int end = fitting(rest, columns);
                int space = rest.lastIndexOf(' ', end);
                int cut = space > end / 3 ? space : end;
                lines.add(rest.substring(0, cut));
                rest = rest.substring(cut == space ? cut + 1 : cut);
            }
            lines.add(rest);
        });
        return lines.isEmpty() ? List.of("") : lines;
    }

    private static int fitting(String text, int columns) {
        int end = 0;
        int taken = 0;
        while (end < text.length()) {
            int character = text.codePointAt(end);
            taken += width(character);
            if (taken > columns) {
                break;
            }
            end += Character.charCount(character);
        }
        return end;
    }

    private static int width(String text) {
        return text.codePoints().map(PlainText::width).sum();
    }

    private static int width(int character) {
        return character < FIRST_WIDE ? 1 : 2;
    }
}
