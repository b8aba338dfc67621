// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.cbor;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A map in which one field has been changed, taken away or added, and which is canonical all the same.
 *
 * @param path the field, e.g. {@code 4/alice/6}, and what was done to it
 * @param bytes the whole with that
 */
public record FieldChange(String path, byte[] bytes) {

    /** Every field changed and taken away in turn, those of maps inside it (and inside its byte strings) too. */
    public static List<FieldChange> of(byte[] canonical) {
        List<FieldChange> changes = new ArrayList<>();
        for (Alternative each : alternatives("", CborReader.decode(canonical))) {
            changes.add(new FieldChange(each.path, CborWriter.encode(each.value)));
        }
        return changes;
    }

    private record Alternative(String path, CborValue value) {}

    private static List<Alternative> alternatives(String path, CborValue value) {
        List<Alternative> others = new ArrayList<>();
        if (value instanceof CborValue.Dictionary map) {
            map.entries().forEach((key, inner) -> {
                String name = path + "/"
                        + (key instanceof CborValue.Text text ? text.value() : ((CborValue.Unsigned) key).value());
                others.add(new Alternative(name + " taken away", with(map, key, null)));
                for (Alternative each : alternatives(name, inner)) {
                    others.add(new Alternative(each.path, with(map, key, each.value)));
                }
            });
            others.add(new Alternative(
                    path + "/99 added", with(map, new CborValue.Unsigned(99), new CborValue.Unsigned(1))));
        } else if (value instanceof CborValue.Unsigned number) {
            others.add(new Alternative(path + " changed", new CborValue.Unsigned(number.value() ^ 1)));
        } else if (value instanceof CborValue.Text text) {
            others.add(new Alternative(path + " changed", new CborValue.Text(text.value() + "x")));
        } else {
            others.addAll(ofBytes(path, ((CborValue.Bytes) value).value()));
        }
        return others;
    }

    private static List<Alternative> ofBytes(String path, byte[] bytes) {
        CborValue inside = decoded(bytes);
        if (inside != null) {
            return alternatives(path, inside).stream()
                    .map(each -> new Alternative(each.path, new CborValue.Bytes(CborWriter.encode(each.value))))
                    .toList();
        }
        byte[] other = bytes.clone();
        other[other.length - 1] ^= 1;
        return List.of(new Alternative(path + " changed", new CborValue.Bytes(other)));
    }

    private static @Nullable CborValue decoded(byte[] bytes) {
        try {
            return CborReader.decode(bytes) instanceof CborValue.Dictionary map ? map : null;
        } catch (CborException e) {
            return null;
        }
    }

    private static CborValue.Dictionary with(CborValue.Dictionary map, CborValue.Key key, @Nullable CborValue value) {
        SortedMap<CborValue.Key, CborValue> changed = new TreeMap<>(map.entries());
        if (value == null) {
            changed.remove(key);
        } else {
            changed.put(key, value);
        }
        return new CborValue.Dictionary(changed);
    }
}
