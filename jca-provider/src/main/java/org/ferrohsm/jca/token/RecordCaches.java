// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;

/**
 * Java 17 keeps a strong reference to the last record whose equals, hashCode or toString it has linked. If that record is
 * ours, a stopped application stays in memory. Later versions use a soft reference.
 */
final class RecordCaches {
    private RecordCaches() {}

    /** Links these methods once more, for a class of the JDK. */
    @SuppressWarnings("EmptyCatch")
    static void clear() {
        if (Runtime.version().feature() > 17) {
            return;
        }
        try {
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(
                        MethodHandles.lookup(),
                        method,
                        MethodHandle.class,
                        String.class,
                        "value",
                        MethodHandles.identity(String.class));
            }
        } catch (Throwable e) {
            // At worst, the reference stays until the next record is linked.
        }
    }
}
