// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.regex.Pattern;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.PolicyTags;

/** Checks the words that end up in descriptions for approvers, where none may pass for several. */
public final class Names {
    private static final Pattern WORD = Pattern.compile("[!-~&&[^,;\"]]{1,200}");

    private Names() {}

    /** Requires the name of a client, a person or an issuer. */
    public static void requireName(String name) {
        if (!PolicyTags.NAME.matcher(name).matches()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "\"" + name + "\" is not a valid name: use lower-case letters, digits, dot, dash and underscore");
        }
    }

    /** Requires a pattern, an audience or a URL. */
    public static void requireWord(String word) {
        if (!WORD.matcher(word).matches()) {
            throw Fault.ARGUMENTS_BAD.because("\"" + word
                    + "\" must have 1 to 200 ASCII characters, without spaces, commas, semicolons or quotes");
        }
    }
}
