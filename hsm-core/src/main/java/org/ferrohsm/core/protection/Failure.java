// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.protection;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.ProtectionOperations.Gap;

/** One way in which a condition does not hold, and what mends it. */
record Failure(Condition condition, String problem, String remedy) {

    private static final int MOST_NAMES = 3;

    Gap gap() {
        return new Gap(condition.toString(), problem, remedy);
    }

    /** The first few names, and how many more there are. */
    static String some(Collection<String> names) {
        return some(names, names.size());
    }

    /** The same for a sample of {@code count} names. */
    static String some(Collection<String> names, long count) {
        List<String> first = names.stream().limit(MOST_NAMES).toList();
        return String.join(", ", first) + (count > first.size() ? " and " + (count - first.size()) + " more" : "");
    }

    /** Operations or other words of a policy, as it writes them. */
    static String quoted(Collection<?> words) {
        return words.stream().map(word -> "\"" + word + "\"").collect(Collectors.joining(", "));
    }
}
