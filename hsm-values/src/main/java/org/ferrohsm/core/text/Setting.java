// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

/**
 * A line {@code key = value}.
 *
 * @param key empty if the line has none
 * @param written all that stands behind the first equals sign
 * @param value that without a pair of quotes around it, and without a comment behind it: {@code #} after a blank
 */
public record Setting(String key, String written, String value) {
    private static final String QUOTES = "\"'";

    /** Takes a line apart. */
    public static Setting of(String line) {
        int equals = line.indexOf('=');
        String written = line.substring(equals + 1).strip();
        return new Setting(equals < 0 ? "" : line.substring(0, equals).strip(), written, value(written));
    }

    /** What {@code written} means. */
    public static String value(String written) {
        return isQuoted(written) ? written.substring(1, closing(written)) : withoutComment(written);
    }

    /** Whether nothing but a comment stands outside a pair of quotes. */
    public static boolean isQuoted(String written) {
        int end = closing(written);
        return end > 0 && withoutComment(" " + written.substring(end + 1)).isEmpty();
    }

    private static int closing(String written) {
        return !written.isEmpty() && QUOTES.indexOf(written.charAt(0)) >= 0
                ? written.indexOf(written.charAt(0), 1)
                : -1;
    }

    private static String withoutComment(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '#' && (i == 0 || Character.isWhitespace(text.charAt(i - 1)))) {
                return text.substring(0, i).strip();
            }
        }
        return text.strip();
    }
}
