// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.util.List;
import java.util.Optional;

/** Patterns in which {@code *} matches any characters. */
public final class Glob {
    private Glob() {}

    public static boolean matchesAny(List<String> patterns, String text) {
        for (String pattern : patterns) {
            if (pattern.equals("*") || like(pattern, text)) {
                return true;
            }
        }
        return false;
    }

    /** Whether some text matches both patterns. */
    public static boolean overlap(String one, String other) {
        if (!one.contains("*") || !other.contains("*")) {
            return like(one, other) || like(other, one);
        }
        // Whatever stands between the outer stars of one fits under a star of the other.
        return (prefix(one).startsWith(prefix(other)) || prefix(other).startsWith(prefix(one)))
                && (suffix(one).endsWith(suffix(other)) || suffix(other).endsWith(suffix(one)));
    }

    /** Internal. A text that matches both patterns, if any: the narrower pattern, if one contains the other. */
    public static Optional<String> commonMatch(String one, String other) {
        if (!overlap(one, other)) {
            return Optional.empty();
        }
        if (like(one, other) || like(other, one)) {
            return Optional.of(like(one, other) ? other : one);
        }
        return Optional.of(
                longer(prefix(one), prefix(other)) + middle(one) + middle(other) + longer(suffix(one), suffix(other)));
    }

    /** What every match begins with. */
    public static String prefix(String pattern) {
        return pattern.split("\\*", 2)[0];
    }

    private static String middle(String pattern) {
        return pattern.substring(pattern.indexOf('*'), pattern.lastIndexOf('*') + 1);
    }

    private static String longer(String one, String other) {
        return one.length() >= other.length() ? one : other;
    }

    private static String suffix(String pattern) {
        return pattern.substring(pattern.lastIndexOf('*') + 1);
    }

    /** Without going back, as a regular expression would: programs choose labels, and a pattern may have many stars. */
    private static boolean like(String pattern, String label) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return pattern.equals(label);
        }
        int last = pattern.lastIndexOf('*');
        int end = label.length() - (pattern.length() - last - 1);
        if (end < star
                || !label.startsWith(pattern.substring(0, star))
                || !label.endsWith(pattern.substring(last + 1))) {
            return false;
        }
        int at = star;
        for (String part : pattern.substring(star, last).split("\\*", -1)) {
            int found = label.indexOf(part, at);
            if (found < 0 || found + part.length() > end) {
                return false;
            }
            at = found + part.length();
        }
        return true;
    }
}
