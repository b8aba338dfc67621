// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.relay;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts connections. Those that have not shown a credential yet have places of their own, so they cannot take a client's. */
final class ConnectionLimits {
    static final int STRANGERS = 128;

    /** One machine can have a whole IPv6 subnet. */
    private static final int SUBNET_BYTES = 8;

    private final int limit;
    private final Map<Connection, ByteBuffer> strangers = new LinkedHashMap<>();
    private final Map<Connection, String> admitted = new HashMap<>();
    private final Map<String, Set<Connection>> byClient = new HashMap<>();

    ConnectionLimits(int limit) {
        this.limit = limit;
    }

    /** Returns who must go to make room: the oldest stranger from the address that has most. */
    synchronized Optional<Connection> arrive(Connection connection, InetAddress from) {
        byte[] address = from.getAddress();
        strangers.put(
                connection, ByteBuffer.wrap(address, 0, from instanceof Inet6Address ? SUBNET_BYTES : address.length));
        if (strangers.size() <= STRANGERS) {
            return Optional.empty();
        }
        Map<ByteBuffer, Integer> counts = new HashMap<>();
        strangers.values().forEach(each -> counts.merge(each, 1, Integer::sum));
        Integer most = Collections.max(counts.values());
        Optional<Connection> oldest = strangers.entrySet().stream()
                .filter(stranger -> most.equals(counts.get(stranger.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
        oldest.ifPresent(strangers::remove);
        return oldest;
    }

    /**
     * Gives a client's connection a place. If there is none, it takes one from the client that has most, so that no client can keep
     * another out.
     *
     * @return who must go, which may be the newcomer
     */
    synchronized Optional<Connection> admit(Connection connection, String client) {
        Optional<Connection> leaving =
                admitted.size() < limit ? Optional.empty() : Optional.of(spare(connection, client));
        if (!leaving.equals(Optional.of(connection))) {
            leaving.ifPresent(this::leave);
            strangers.remove(connection);
            admitted.put(connection, client);
            byClient.computeIfAbsent(client, absent -> new HashSet<>()).add(connection);
        }
        return leaving;
    }

    /** The longest idle connection of the client that has most; if all are busy, the one that has waited longest. */
    private Connection spare(Connection newcomer, String client) {
        Set<Connection> most = Collections.max(byClient.values(), Comparator.comparingInt(Set::size));
        if (most.size() <= byClient.getOrDefault(client, Set.of()).size() + 1) {
            return newcomer;
        }
        return Collections.min(
                most, Comparator.comparing(Connection::isCalling).thenComparingLong(Connection::lastCall));
    }

    synchronized void leave(Connection connection) {
        strangers.remove(connection);
        String client = admitted.remove(connection);
        if (client != null) {
            byClient.computeIfPresent(
                    client,
                    (name, connections) ->
                            connections.remove(connection) && connections.isEmpty() ? null : connections);
        }
    }

    synchronized int admitted() {
        return admitted.size();
    }
}
