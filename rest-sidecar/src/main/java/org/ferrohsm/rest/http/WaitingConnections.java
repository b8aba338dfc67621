// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;

/** The connections that have not sent a complete request yet. An idle timeout alone would let a caller keep one by sending a byte now and then. */
final class WaitingConnections implements Connection.Listener {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_WHEN_FULL = TimeUnit.SECONDS.toNanos(1);
    private static final long BUSY = Long.MIN_VALUE;

    private final Map<Connection, Long> since = new ConcurrentHashMap<>();
    private final int limit;

    WaitingConnections(int limit) {
        this.limit = limit;
    }

    @Override
    public void onOpened(Connection connection) {
        since.put(connection, System.nanoTime());
    }

    @Override
    public void onClosed(Connection connection) {
        since.remove(connection);
    }

    /** The connection's caller has been authenticated, and the service is working for it. */
    void busy(Connection connection) {
        since.replace(connection, BUSY);
    }

    void answered(Connection connection) {
        since.replace(connection, System.nanoTime());
    }

    void closeOverdue() {
        long patience = since.size() >= limit ? TIMEOUT_WHEN_FULL : TIMEOUT;
        since.forEach((connection, began) -> {
            if (began != BUSY && System.nanoTime() - began > patience) {
                connection.getEndPoint().close();
            }
        });
    }
}
