// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.function.UnaryOperator;

/**
 * The part of {@link Socket} that the driver uses, for a Unix socket, which Java offers only as a channel. The channel does not block,
 * because a blocking one has no timeouts, and an interrupt would close it.
 */
final class UnixSocket extends Socket {
    private static final int BUFFER = 65_536;

    private final SocketChannel channel;
    private final Selector selector;
    private final InputStream input;
    private final OutputStream output = new Output();
    private volatile int timeoutMillis;

    /** Connects without waiting. {@code filter} wraps the input. */
    UnixSocket(String file, UnaryOperator<InputStream> filter) throws IOException {
        input = filter.apply(new Input());
        channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(file));
            selector = Selector.open();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private final class Input extends InputStream {
        private final ByteBuffer received = ByteBuffer.allocate(BUFFER).limit(0);
        private boolean ended;

        @Override
        public int available() throws IOException {
            if (!received.hasRemaining()) {
                try {
                    ended = channel.read(received.clear()) < 0;
                } finally {
                    received.flip();
                }
            }
            return received.remaining();
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(received.get()) : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int count = Math.min(length, received.remaining());
            received.get(bytes, offset, count);
            return count;
        }

        private boolean fill() throws IOException {
            while (available() == 0 && !ended) {
                await(SelectionKey.OP_READ);
            }
            return !ended;
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
            while (rest.hasRemaining()) {
                if (channel.write(rest) == 0) {
                    await(SelectionKey.OP_WRITE);
                }
            }
        }
    }

    /** Ignores interrupts, as a TCP socket does, and leaves the flag set. */
    private void await(int operation) throws IOException {
        int limit = timeoutMillis;
        long start = System.nanoTime();
        boolean interrupted = false;
        try {
            channel.register(selector, operation);
            for (long left = limit; selector.select(key -> {}, left) == 0; ) {
                interrupted |= Thread.interrupted();
                if (limit > 0) {
                    left = limit - (System.nanoTime() - start) / 1_000_000;
                    if (left <= 0) {
                        throw new SocketTimeoutException();
                    }
                }
            }
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw new IOException("Another thread closed the socket", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public InputStream getInputStream() {
        return input;
    }

    @Override
    public OutputStream getOutputStream() {
        return output;
    }

    @Override
    public synchronized void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public synchronized int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public synchronized void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }

    // The inherited forms of the remaining methods would open a TCP socket, which the daemon's sandbox forbids.

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public boolean getTcpNoDelay() {
        return true;
    }

    @Override
    public void setKeepAlive(boolean on) {}

    @Override
    public boolean getKeepAlive() {
        return false;
    }

    @Override
    public synchronized int getSendBufferSize() {
        return BUFFER;
    }

    @Override
    public synchronized int getReceiveBufferSize() {
        return BUFFER;
    }
}
