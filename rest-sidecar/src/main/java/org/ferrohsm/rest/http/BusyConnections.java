// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/**
 * Lets an HTTP/1.1 connection keep its thread while its requests follow each other closely. Otherwise each request passes from Jetty's
 * selector to a worker and back, which costs as much as a signature.
 */
final class BusyConnections implements Connection.Listener {
    private static final long PATIENCE_MILLIS = 5;

    /** A pipelined request is already in Jetty's buffer, so the wait for it is in vain. At most one in so many is delayed by that. */
    private static final int STREAK = 16;

    private final Map<Connection, Watch> watches = new ConcurrentHashMap<>();

    @Override
    public void onOpened(Connection connection) {
        if (connection.getEndPoint().getTransport() instanceof SelectableChannel channel) {
            watches.put(connection, new Watch(channel));
        }
    }

    @Override
    public void onClosed(Connection connection) {
        Watch watch = watches.remove(connection);
        if (watch != null) {
            IO.close(watch.selector);
        }
    }

    /** To be called after the answer, while Jetty is still waiting for the handler to return. */
    void awaitNext(Connection connection, long requested) {
        Watch watch = watches.get(connection);
        if (watch != null) {
            watch.awaitNext(requested);
        }
    }

    /** Jetty handles one request of a connection at a time, so only the selector is shared between threads. */
    private static final class Watch {
        private final SelectableChannel channel;
        private volatile @Nullable Selector selector;
        private long answered = System.nanoTime();
        private int streak;

        Watch(SelectableChannel channel) {
            this.channel = channel;
        }

        void awaitNext(long requested) {
            boolean soon = requested - answered < TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
            answered = System.nanoTime();
            streak = soon ? Math.min(STREAK, streak + 1) : 0;
            if (streak == STREAK && !awaitInput()) {
                streak = 0;
                IO.close(selector);
                selector = null;
            }
        }

        private boolean awaitInput() {
            try {
                Selector own = selector;
                if (own == null) {
                    own = Selector.open();
                    selector = own;
                    channel.register(own, SelectionKey.OP_READ);
                }
                return own.select(ready -> {}, PATIENCE_MILLIS) > 0;
            } catch (IOException | ClosedSelectorException | CancelledKeyException e) {
                // The connection has ended, or there are no descriptors left. Jetty's selector deals with both.
                return false;
            }
        }
    }
}
