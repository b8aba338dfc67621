// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Adds what a change grants to its description. A request that is too long could not be read again, and would block all others. */
public final class Grants {
    private static final int MOST_BYTES = 8 * 1024;
    private static final String SEPARATOR = "; ";

    private Grants() {}

    /** The description with as many clauses as fit, and the number of the rest. */
    public static String after(String description, List<String> clauses) {
        int shown = fitting(clauses);
        StringBuilder text = new StringBuilder(description);
        clauses.subList(0, shown).forEach(clause -> text.append(SEPARATOR).append(clause));
        return shown == clauses.size()
                ? text.toString()
                : text + SEPARATOR + "it grants " + (clauses.size() - shown) + " more things, which do not fit here";
    }

    static boolean fit(List<String> clauses) {
        return fitting(clauses) == clauses.size();
    }

    private static int fitting(List<String> clauses) {
        int bytes = 0;
        for (int i = 0; i < clauses.size(); i++) {
            bytes += (SEPARATOR + clauses.get(i)).getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MOST_BYTES) {
                return i;
            }
        }
        return clauses.size();
    }
}
