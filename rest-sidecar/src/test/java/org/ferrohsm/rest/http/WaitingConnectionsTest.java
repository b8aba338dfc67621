// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.Connection;
import org.junit.jupiter.api.Test;

class WaitingConnectionsTest {
    private final Capacity capacity = new Capacity(6, 1 << 30);
    private final WaitingConnections waiting = new WaitingConnections(6, capacity.newAnonymous());

    @Test
    void when_all_are_taken_the_client_with_the_most_gives_up_its_oldest() {
        Connection modest = usedBy(capacity.newClient());
        Account greedy = capacity.newClient();
        List<Connection> many = Stream.generate(() -> usedBy(greedy)).limit(4).toList();
        waiting.closeOverdue();
        assertFalse(waiting.mustClose(many.get(0)));

        Connection newcomer = open();
        waiting.closeOverdue();
        assertEquals(
                many.subList(0, 1), many.stream().filter(waiting::mustClose).toList());
        assertFalse(waiting.mustClose(newcomer));
        assertFalse(waiting.mustClose(modest));
    }

    @Test
    void an_old_anonymous_connection_goes_before_a_clients() {
        Connection stranger = open();
        Account client = capacity.newClient();
        List<Connection> used = Stream.generate(() -> usedBy(client)).limit(5).toList();
        waiting.closeOverdue();
        assertTrue(waiting.mustClose(stranger));
        assertFalse(used.stream().anyMatch(waiting::mustClose));
    }

    private Connection usedBy(Account client) {
        Connection connection = open();
        waiting.busy(connection, client);
        waiting.answered(connection);
        return connection;
    }

    private Connection open() {
        Connection connection = new AbstractConnection(new ByteArrayEndPoint(), Runnable::run) {
            @Override
            public void onFillable() {}
        };
        waiting.onOpened(connection);
        return connection;
    }
}
