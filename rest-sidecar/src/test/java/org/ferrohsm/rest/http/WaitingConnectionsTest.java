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
    void when_all_are_taken_strangers_and_the_client_with_the_most_have_to_make_room() {
        Account greedy = capacity.newClient();
        List<Connection> many = Stream.generate(() -> usedBy(greedy)).limit(4).toList();
        Connection modest = usedBy(capacity.newClient());
        waiting.closeOverdue();
        assertFalse(waiting.mustClose(many.get(0)));

        Connection stranger = open();
        waiting.closeOverdue();
        assertEquals(4, many.stream().filter(waiting::mustClose).count());
        assertTrue(waiting.mustClose(stranger));
        assertFalse(waiting.mustClose(modest));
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
