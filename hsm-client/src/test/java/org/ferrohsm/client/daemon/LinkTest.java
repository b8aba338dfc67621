// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LinkTest {
    private Link link;
    private SocketChannel daemon;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("daemon.sock");
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(socket));
            link = Link.connect(socket);
            daemon = listener.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        daemon.close();
    }

    @Test
    void a_request_larger_than_the_sockets_buffer_arrives_whole() throws Exception {
        int length = 8 << 20;
        FutureTask<byte[]> received = new FutureTask<>(Channels.newInputStream(daemon)::readAllBytes);
        new Thread(received).start();
        link.write(ByteBuffer.allocateDirect(length));
        link.close();
        assertEquals(length, received.get().length);
    }

    @Test
    void an_interrupt_ends_the_wait_for_an_answer() {
        Thread.currentThread().interrupt();
        assertThrows(ClosedByInterruptException.class, () -> link.read(ByteBuffer.allocate(1)));
        assertTrue(Thread.interrupted());
    }

    @Test
    void the_daemons_exit_is_noticed_with_or_without_a_call() throws IOException {
        assertTrue(link.isAlive());
        daemon.close();
        assertFalse(link.isAlive());
        assertThrows(EOFException.class, () -> link.read(ByteBuffer.allocate(1)));
    }
}
