// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Appends to a change's description the clauses that say what the change grants. Their length is limited, because a
 * request that is too long could not be read back and would block all other requests.
 */
public final class Grants {
    private static final int MOST_BYTES = 8 * 1024;
    private static final String SEPARATOR = "; ";

    private Grants() {}

    /** Returns the description with as many clauses as fit, followed by the number of those that do not. */
    public static String after(String description, List<String> clauses) {
        return description + shown(clauses, rest -> "it grants " + rest + " more things, which do not fit here");
    }

    /**
     * Appends first the clauses about what clients can or can no longer fetch, and then the grants. Each list has its
     * own length limit, so that neither can crowd out the other.
     */
    static String after(String description, List<String> fetches, List<String> grants) {
        return after(
                description
                        + shown(
                                fetches,
                                rest -> "further changes to what clients can fetch, which do not fit here: " + rest),
                grants);
    }

    private static String shown(List<String> clauses, IntFunction<String> rest) {
        int count = fitting(clauses);
        String text = clauses.stream().limit(count).map(SEPARATOR::concat).collect(Collectors.joining());
        return count == clauses.size() ? text : text + SEPARATOR + rest.apply(clauses.size() - count);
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
