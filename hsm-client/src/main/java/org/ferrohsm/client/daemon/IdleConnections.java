// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/** The pool of an application's idle connections. It keeps none after the application has ended. */
final class IdleConnections {
    private final byte[] introduction;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean ended;

    /** {@code introduction} identifies the application to the daemon. */
    IdleConnections(byte[] introduction) {
        this.introduction = introduction;
    }

    byte[] introduction() {
        return introduction;
    }

    @Nullable
    Connection take() {
        return idle.pollFirst();
    }

    void giveBack(Connection connection) {
        idle.addFirst(connection);
        if (ended) {
            closeAll();
        }
    }

    void end() {
        ended = true;
        closeAll();
    }

    private void closeAll() {
        for (Connection connection = take(); connection != null; connection = take()) {
            connection.close();
        }
    }
}
