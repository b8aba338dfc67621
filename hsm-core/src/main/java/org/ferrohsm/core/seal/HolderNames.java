// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.Printable;

/** The names of those who hold shares, and how they compare with the names of a token's people, which have no capitals or spaces. */
public final class HolderNames {
    /** A name also becomes that of a file. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}._@' -]{0,63}");

    /** Such a word looks like a person's name, and would never be compared with it. */
    private static final Pattern MIXED =
            Pattern.compile("\\p{IsLatin}[\\p{IsCyrillic}\\p{IsGreek}]|[\\p{IsCyrillic}\\p{IsGreek}]\\p{IsLatin}");

    private HolderNames() {}

    /** The names in a list. Spaces separate them only if it has no comma or semicolon. */
    public static List<String> parse(String text) {
        return require(Stream.of(text.split(text.matches("(?s).*[,;].*") ? "[,;]" : "\\h", -1))
                .map(name -> name.replaceAll("\\h+", " ").strip())
                .filter(name -> !name.isEmpty())
                .toList());
    }

    /** The list as {@link #parse} reads it. */
    public static String join(List<String> names) {
        return String.join(names.stream().anyMatch(name -> name.contains(" ")) ? ", " : " ", names);
    }

    static List<String> require(List<String> names) {
        for (String name : names) {
            if (!isName(name)) {
                throw Fault.ARGUMENTS_BAD.because(
                        "\"" + Printable.line(name)
                                + "\" is not a name: separate names by commas, and use letters of one alphabet, digits, space, dot, dash and underscore");
            }
            if (names.stream().filter(name::equalsIgnoreCase).count() > 1) {
                throw Fault.ARGUMENTS_BAD.because(name + " is named twice");
            }
        }
        return List.copyOf(names);
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches()
                && !MIXED.matcher(name).find()
                && !List.of(name.split(" ", -1)).contains("and");
    }

    /** The name as a person of a token would have it, such as ann.smith for Ann Smith. */
    public static String asPerson(String holder) {
        return plain(holder).replace("'", "").replace(' ', '.');
    }

    /** Whether they differ only in case, accents and what separates their words. */
    public static boolean areSame(String holder, String person) {
        return String.join("", words(holder)).equals(String.join("", words(person)));
    }

    /** Whether they can be one person's: they are the same, or one is short for the other, like ann or asmith for Ann Smith. */
    public static boolean areAlike(String holder, String person) {
        return areSame(holder, person)
                || isShortFor(words(holder), words(person))
                || isShortFor(words(person), words(holder));
    }

    private static boolean isShortFor(List<String> part, List<String> whole) {
        String joined = String.join("", part);
        if (joined.length() < 2 || whole.size() < 2) {
            return false;
        }
        String first = whole.get(0);
        String last = whole.get(whole.size() - 1);
        return whole.containsAll(part)
                || joined.equals(first.charAt(0) + last)
                || joined.equals(first + last.charAt(0));
    }

    private static List<String> words(String name) {
        return Stream.of(asPerson(name).split("[^\\p{L}\\p{N}]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static String plain(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT);
    }
}
