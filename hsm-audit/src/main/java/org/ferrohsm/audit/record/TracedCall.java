// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.core.text.Trace;

/** The trace of the call on this thread. Each use of a key in such a call gets its own record, and all its records name the trace. */
public final class TracedCall {
    private static final ThreadLocal<Trace> CURRENT = new ThreadLocal<>();

    private TracedCall() {}

    public static <T> T run(Optional<Trace> trace, Supplier<T> work) {
        if (trace.isEmpty()) {
            return work.get();
        }
        CURRENT.set(trace.get());
        try {
            return work.get();
        } finally {
            CURRENT.remove();
        }
    }

    public static Optional<Trace> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
