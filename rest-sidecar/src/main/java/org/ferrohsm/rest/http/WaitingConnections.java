// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.jetty.io.Connection;

/**
 * Closes connections that have not sent a complete request in time. An idle timeout alone would let a caller keep one by sending a byte now
 * and then. When all connections are taken, anonymous callers and the clients with the most unused ones give up their oldest.
 */
final class WaitingConnections implements Connection.Listener {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);
    private static final long TIMEOUT_WHEN_FULL = TimeUnit.SECONDS.toNanos(1);

    /**
     * Each round frees at most this fraction of the connections. If all went at once, their callers' new handshakes would slow each other
     * down until they too were overdue, and those of other callers with them.
     */
    private static final int FREED_FRACTION = 16;

    /** A connection belongs to the last client that has used it. */
    private record State(long opened, Account owner, boolean busy, long since) {}

    private final Map<Connection, State> states = new ConcurrentHashMap<>();
    private final int limit;
    private final Account anonymous;
    private volatile Set<Connection> leaving = Set.of();

    WaitingConnections(int limit, Account anonymous) {
        this.limit = limit;
        this.anonymous = anonymous;
    }

    @Override
    public void onOpened(Connection connection) {
        long now = System.nanoTime();
        states.put(connection, new State(now, anonymous, false, now));
    }

    @Override
    public void onClosed(Connection connection) {
        states.remove(connection);
    }

    /** The service is working for this client, or writing its answer. */
    void busy(Connection connection, Account client) {
        states.computeIfPresent(connection, (same, state) -> new State(state.opened, client, true, 0));
    }

    void answered(Connection connection) {
        states.computeIfPresent(
                connection, (same, state) -> new State(state.opened, state.owner, false, System.nanoTime()));
    }

    /** Whether this answer must be the connection's last. Otherwise a cheap request every second would keep it for ever. */
    boolean mustClose(Connection connection) {
        return leaving.contains(connection);
    }

    void closeOverdue() {
        Set<Connection> chosen = states.size() >= limit ? chooseLeaving() : Set.of();
        leaving = chosen;
        states.forEach((connection, state) -> {
            long patience = chosen.contains(connection) ? TIMEOUT_WHEN_FULL : TIMEOUT;
            if (!state.busy && System.nanoTime() - state.since > patience) {
                connection.getEndPoint().close();
            }
        });
    }

    private Set<Connection> chooseLeaving() {
        Map<Connection, State> waiting = new HashMap<>(states);
        waiting.values().removeIf(State::busy);
        Map<Account, Integer> counts = new HashMap<>();
        waiting.values().forEach(state -> counts.merge(state.owner, 1, Integer::sum));
        double average = (double) waiting.size() / counts.size();
        waiting.values()
                .removeIf(state -> !state.owner.equals(anonymous) && counts.getOrDefault(state.owner, 0) < average);
        return waiting.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> each.getValue().opened))
                .limit(Math.max(1, limit / FREED_FRACTION))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
