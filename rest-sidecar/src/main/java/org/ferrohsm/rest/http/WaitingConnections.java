// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;

/**
 * Closes connections that have not sent a complete request in time. An idle timeout alone would let a caller keep one by sending a byte now
 * and then. When all connections are taken, anonymous callers and the clients with the most unused ones have to make room.
 */
final class WaitingConnections implements Connection.Listener {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_WHEN_FULL = TimeUnit.SECONDS.toNanos(1);

    /** A connection belongs to the last client that has used it. */
    private record State(Account owner, boolean busy, long since) {}

    private final Map<Connection, State> states = new ConcurrentHashMap<>();
    private final int limit;
    private final Account anonymous;
    private volatile Set<Account> mustMakeRoom = Set.of();

    WaitingConnections(int limit, Account anonymous) {
        this.limit = limit;
        this.anonymous = anonymous;
    }

    @Override
    public void onOpened(Connection connection) {
        states.put(connection, new State(anonymous, false, System.nanoTime()));
    }

    @Override
    public void onClosed(Connection connection) {
        states.remove(connection);
    }

    /** The service is working for this client, or writing its answer. */
    void busy(Connection connection, Account client) {
        states.replace(connection, new State(client, true, 0));
    }

    void answered(Connection connection) {
        states.computeIfPresent(connection, (same, state) -> new State(state.owner, false, System.nanoTime()));
    }

    /** Whether this answer must be the connection's last. Otherwise a cheap request every second would keep it for ever. */
    boolean mustClose(Connection connection) {
        State state = states.get(connection);
        return state != null && mustMakeRoom.contains(state.owner);
    }

    void closeOverdue() {
        Set<Account> owners = states.size() >= limit ? ownersOfMost() : Set.of();
        mustMakeRoom = owners;
        states.forEach((connection, state) -> {
            long patience = owners.contains(state.owner) ? TIMEOUT_WHEN_FULL : TIMEOUT;
            if (!state.busy && System.nanoTime() - state.since > patience) {
                connection.getEndPoint().close();
            }
        });
    }

    private Set<Account> ownersOfMost() {
        Map<Account, Integer> waiting = new HashMap<>();
        states.values().stream()
                .filter(state -> !state.busy)
                .forEach(state -> waiting.merge(state.owner, 1, Integer::sum));
        double average =
                waiting.values().stream().mapToInt(count -> count).average().orElse(0);
        waiting.values().removeIf(count -> count < average);
        Set<Account> owners = new HashSet<>(waiting.keySet());
        owners.add(anonymous);
        return owners;
    }
}
