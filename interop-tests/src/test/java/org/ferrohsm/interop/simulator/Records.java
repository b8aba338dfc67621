// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.lang.reflect.RecordComponent;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds and reads records by reflection. */
final class Records {
    private Records() {}

    static Object build(Class<?> type, Function<RecordComponent, @Nullable Object> field) {
        RecordComponent[] fields = type.getRecordComponents();
        Object[] values = Stream.of(fields).map(field).toArray();
        return unwrapped(() -> type.getDeclaredConstructor(
                        Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(values));
    }

    /** Makes a reflective call, and throws what the callee has thrown. */
    static <T> T unwrapped(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }
}
