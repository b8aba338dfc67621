// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.ferrohsm.client.Session;
import org.jspecify.annotations.Nullable;

/** A pool of sessions. The one returned last waits in front of the deque, which allocates on every use. */
final class IdleSessions {
    private final AtomicReference<@Nullable Session> last = new AtomicReference<>();
    private final Deque<Session> others = new ConcurrentLinkedDeque<>();

    /** An open session, or null if there is none. */
    @Nullable
    Session take() {
        Session session = last.getAndSet(null);
        if (session == null) {
            session = others.pollFirst();
        }
        while (session != null && !session.isOpen()) {
            session = others.pollFirst();
        }
        return session;
    }

    void add(Session session) {
        Session before = last.getAndSet(session);
        if (before != null) {
            others.addFirst(before);
        }
    }

    void clear() {
        last.set(null);
        others.clear();
    }
}
