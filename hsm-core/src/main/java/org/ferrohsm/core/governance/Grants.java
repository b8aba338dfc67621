// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Adds what a change grants to its description. A request that is too long could not be read again, and would block all others. */
public final class Grants {
    private static final int MOST_BYTES = 8 * 1024;
    private static final String SEPARATOR = "; ";

    private Grants() {}

    /** The description with as many clauses as fit, and the number of the rest. */
    public static String after(String description, List<String> clauses) {
        return after(description, clauses, List.of());
    }

    /** Also adds {@code remarks} on what clients can fetch. They get only the room that is left, so that they cannot hide a grant. */
    static String after(String description, List<String> grants, List<String> remarks) {
        List<String> clauses = Stream.concat(grants.stream(), remarks.stream()).toList();
        int shown = fitting(clauses);
        int omittedRemarks = Math.min(clauses.size() - shown, remarks.size());
        StringJoiner text = new StringJoiner(SEPARATOR).add(description);
        clauses.subList(0, shown).forEach(text::add);
        if (shown < grants.size()) {
            text.add("it grants " + (grants.size() - shown) + " more things, which do not fit here");
        }
        if (omittedRemarks > 0) {
            text.add("further changes to what clients can fetch, which do not fit here: " + omittedRemarks);
        }
        return text.toString();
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
