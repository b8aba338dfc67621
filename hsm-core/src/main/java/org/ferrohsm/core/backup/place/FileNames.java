// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the names of files in a backup place, so that no name can refer to a file outside the place. */
final class FileNames {
    static final int MAX_DEPTH = 8;

    private static final Pattern PART = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");

    private FileNames() {}

    static boolean isValid(String name) {
        String[] parts = name.split("/", -1);
        return parts.length <= MAX_DEPTH && Arrays.stream(parts).allMatch(PART.asMatchPredicate());
    }

    static String checked(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("not a name for a file in a place: " + name);
        }
        return name;
    }

    /** Returns the sorted names of the folders directly below {@code prefix} that occur in these paths. */
    static List<String> folders(String prefix, Stream<String> paths) {
        return paths.filter(path -> path.startsWith(prefix) && path.indexOf('/', prefix.length()) >= 0)
                .map(path -> path.substring(prefix.length(), path.indexOf('/', prefix.length())))
                .filter(FileNames::isValid)
                .distinct()
                .sorted()
                .toList();
    }
}
