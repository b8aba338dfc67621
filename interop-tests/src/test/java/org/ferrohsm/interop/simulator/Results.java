// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Remembers what administrative operations have returned, so that later ones can name it. */
final class Results {
    private final Map<Class<?>, Object> newest = new HashMap<>();

    /** The uses that wait for approval, by the id under which a client asks for their result. */
    final Map<UUID, QuorumCheck.Use> waiting = new HashMap<>();

    /** The records in a value, which are also remembered. */
    List<Object> add(Object value) {
        List<Object> records = new ArrayList<>();
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(item -> records.addAll(add(item)));
        } else if (value instanceof Record) {
            newest.put(value.getClass(), value);
            records.add(value);
            for (RecordComponent field : value.getClass().getRecordComponents()) {
                records.addAll(add(Records.unwrapped(() -> field.getAccessor().invoke(value))));
            }
        }
        return records;
    }

    <T> T last(Class<T> type) {
        Impossible.unless(newest.containsKey(type), "no call has returned a " + type.getSimpleName());
        return type.cast(requireNonNull(newest.get(type)));
    }
}
