// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Works out which names a label can be mistaken for, because a lookup of one name can arrive at labels that are spelt
 * differently.
 */
final class Spellings {
    private static final Pattern VERSION = Pattern.compile("@[0-9]+(-[0-9]+)?");

    private Spellings() {}

    /**
     * Returns the names that a label can be taken for: the label itself, its {@link #plain} form, and {@code NAME} if
     * that has the form {@code NAME@N}.
     */
    static List<String> namesOf(String label) {
        String plain = plain(label);
        int at = plain.lastIndexOf('@');
        boolean isVersion = at > 0 && VERSION.matcher(plain.substring(at)).matches();
        return Stream.of(label, plain, isVersion ? plain.substring(0, at) : "")
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Returns a label up to its first zero byte, without surrounding blanks. C programs stop reading at a zero byte,
     * and blanks get lost in padding and in configuration files.
     */
    static String plain(String label) {
        int end = label.indexOf('\0');
        return (end < 0 ? label : label.substring(0, end)).strip();
    }

    /**
     * Returns an object's label. For a private or secret key without one, returns its CKA_ID in hexadecimal, which is
     * its alias in Java's key store.
     */
    static String of(HsmObject object) {
        String label = Version.labelOf(object);
        return label.isEmpty() && object.holdsSecret()
                ? HexFormat.of().formatHex(object.attributes().bytes(Cka.CKA_ID))
                : label;
    }

    /**
     * Returns whether a label is {@code NAME@0} or begins with {@code NAME@0-}. No version has the number 0, so objects
     * that do not belong under a name get such a label.
     */
    static boolean isAside(String label, String name) {
        return label.equals(name + "@0") || label.startsWith(name + "@0-");
    }
}
