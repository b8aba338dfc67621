// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.change;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of one {@link Item}, as named fields. Each field has one or more strings, and an empty field is left out.
 * Instances are immutable.
 */
public record Fields(SortedMap<String, List<String>> values) {
    public static final Fields NONE = new Fields(new TreeMap<>());

    public Fields {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public Fields with(String field, String text) {
        return with(field, text.isEmpty() ? List.of() : List.of(text));
    }

    /** Returns a copy with a field set to a list, in the given order. */
    public Fields with(String field, List<String> texts) {
        SortedMap<String, List<String>> next = new TreeMap<>(values);
        next.put(field, List.copyOf(texts));
        next.values().removeIf(List::isEmpty);
        return new Fields(next);
    }

    /** Returns a copy with a field set to these elements, sorted and without duplicates. */
    public Fields withSet(String field, Collection<?> elements) {
        return with(
                field,
                elements.stream().map(Object::toString).distinct().sorted().toList());
    }

    /** Returns a copy with all fields of {@code other}, which replace those of the same name. */
    public Fields with(Fields other) {
        SortedMap<String, List<String>> next = new TreeMap<>(values);
        next.putAll(other.values);
        return new Fields(next);
    }

    public Fields without(String field) {
        return with(field, List.of());
    }

    /** Returns a field's strings joined by spaces, or an empty string if the field is absent. */
    public String text(String field) {
        return String.join(" ", list(field));
    }

    public List<String> list(String field) {
        return values.getOrDefault(field, List.of());
    }
}
