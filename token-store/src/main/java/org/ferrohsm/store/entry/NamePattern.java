// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.entry;

import java.util.List;

/** The name of a kind of entry, in which each star stands for any text. */
record NamePattern(List<String> parts) {
    NamePattern(String pattern) {
        this(List.of(pattern.split("\\*", -1)));
    }

    boolean matches(String name) {
        if (!name.startsWith(parts.get(0))) {
            return false;
        }
        int last = parts.size() - 1;
        int end = parts.get(0).length();
        for (int i = 1; i < last; i++) {
            int found = name.indexOf(parts.get(i), end);
            if (found < 0) {
                return false;
            }
            end = found + parts.get(i).length();
        }
        return last == 0
                ? name.length() == end
                : name.length() - parts.get(last).length() >= end && name.endsWith(parts.get(last));
    }

    /** The name with these in the places of the stars. */
    String fill(Object... ids) {
        if (ids.length != parts.size() - 1) {
            throw new IllegalArgumentException(this + " does not have " + ids.length + " stars");
        }
        String name = parts.get(0);
        for (int i = 0; i < ids.length; i++) {
            name = name + ids[i] + parts.get(i + 1);
        }
        return name;
    }

    @Override
    public String toString() {
        return String.join("*", parts);
    }
}
