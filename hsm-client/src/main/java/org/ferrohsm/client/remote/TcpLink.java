// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.LongSupplier;
import jdk.net.ExtendedSocketOptions;

/** A socket on which no step waits longer than a live node is silent. An interrupt is kept for the caller, and ends nothing. */
final class TcpLink implements AutoCloseable {
    private static final Duration SILENCE = Duration.ofSeconds(3);
    private static final int KEEPALIVE_SECONDS = 30;

    private final SocketChannel channel;
    private final Selector selector;
    private final LongSupplier nanos;
    private Deadline limit;

    TcpLink(InetSocketAddress address, Deadline limit) throws IOException {
        this.nanos = limit.nanos();
        this.limit = limit;
        selector = Selector.open();
        try {
            channel = SocketChannel.open();
        } catch (IOException e) {
            selector.close();
            throw e;
        }
        try {
            connect(address);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void connect(InetSocketAddress address) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        // keytool and jarsigner start without this module. They end too soon to need keepalive probes.
        if (ModuleLayer.boot().findModule("jdk.net").isPresent()
                && channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
        }
        for (boolean done = channel.connect(address); !done; done = channel.finishConnect()) {
            await(SelectionKey.OP_CONNECT);
        }
    }

    /** From now on, no step waits beyond this. */
    void limit(Deadline next) {
        limit = next;
    }

    void write(ByteBuffer bytes) throws IOException {
        channel.write(bytes);
        while (bytes.hasRemaining()) {
            await(SelectionKey.OP_WRITE);
            channel.write(bytes);
        }
    }

    /** Reads at least one byte. */
    void read(ByteBuffer into) throws IOException {
        do {
            await(SelectionKey.OP_READ);
        } while (!readNow(into));
    }

    /** Reads what has arrived, and returns whether anything had. */
    boolean readNow(ByteBuffer into) throws IOException {
        int count = channel.read(into);
        if (count < 0) {
            throw new EOFException("the node closed the connection");
        }
        return count > 0;
    }

    private void await(int operation) throws IOException {
        if (limit.hasPassed()) {
            throw new OverdueException();
        }
        Deadline deadline = Deadline.after(SILENCE, nanos).orEarlier(limit);
        boolean interrupted = false;
        try {
            channel.register(selector, operation);
            do {
                interrupted |= Thread.interrupted();
                if (selector.select(key -> {}, deadline.left().toMillis() + 1) > 0) {
                    return;
                }
            } while (!deadline.hasPassed());
            // This process may be the one that stood still.
            if (selector.selectNow(key -> {}) == 0) {
                throw limit.hasPassed()
                        ? new OverdueException()
                        : new SocketTimeoutException("no answer for " + SILENCE.toSeconds() + " s");
            }
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw new AsynchronousCloseException();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Also ends another thread's wait. */
    @Override
    public void close() {
        try (channel) {
            selector.close();
        } catch (IOException e) {
            // The descriptors are released all the same.
        }
    }
}
