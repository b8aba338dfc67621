// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/** The connections of one application that make no call at the moment. After its end none is kept. */
final class IdleConnections {
    private final byte[] introduction;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean ended;

    /** {@code introduction}: by which the daemon knows the application's connections. */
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
