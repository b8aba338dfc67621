// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongConsumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * Destroys the session objects that nothing refers to any more. The garbage collector has no caller to report a failure to, so an
 * object that could not be destroyed is tried again after the next one that could. A token never gives a handle to a second object.
 */
final class UnusedObjects {
    /** The object has already ended, with its session, its login or its daemon. */
    private static final Set<Fault> GONE = EnumSet.of(
            Fault.OBJECT_HANDLE_INVALID,
            Fault.SESSION_CLOSED,
            Fault.SESSION_HANDLE_INVALID,
            Fault.USER_NOT_LOGGED_IN,
            Fault.TOKEN_NOT_PRESENT,
            Fault.CRYPTOKI_NOT_INITIALIZED);

    /** The token keeps the object until the logout. Another attempt would only add another refusal to the audit log. */
    private static final Set<Fault> REFUSED = EnumSet.of(Fault.ACTION_PROHIBITED, Fault.FUNCTION_REJECTED);

    private final LongConsumer destroyer;
    private final Deque<Long> waiting = new ConcurrentLinkedDeque<>();

    UnusedObjects(LongConsumer destroyer) {
        this.destroyer = destroyer;
    }

    /** Destroys an object, and then those that wait. It stops at the first failure, so a token in trouble gets only one call. */
    void destroy(long handle) {
        for (Long next = handle; next != null; next = waiting.pollFirst()) {
            try {
                destroyer.accept(next);
            } catch (HsmException e) {
                if (!GONE.contains(e.fault()) && !REFUSED.contains(e.fault())) {
                    waiting.addLast(next);
                    return;
                }
            }
        }
    }

    /** Forgets those that wait, after a logout has destroyed them. */
    void clear() {
        waiting.clear();
    }
}
