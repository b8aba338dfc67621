// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.text;

import java.util.regex.Pattern;

/** Finds passwords that people put in database URLs, so that no message repeats one. */
public final class UrlPasswords {
    /** Generous, because a password can contain any character. */
    private static final Pattern PASSWORD = Pattern.compile("(?is)(://[^:]{0,256}+:).*(?=@)|(password\\s{0,8}=).*");

    private UrlPasswords() {}

    public static boolean occurIn(String text) {
        return PASSWORD.matcher(text).find();
    }

    public static String hide(String text) {
        // First the option, whose value may contain an @.
        return PASSWORD.matcher(text.replaceFirst("(?is)(password\\s{0,8}=).*", "$1"))
                .replaceAll("$1$2***");
    }
}
