// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.daemon;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.platform.Interrupts;
import org.ferrohsm.wire.Backoff;

/**
 * A socket to the daemon. It waits in a selector, because Linux also wakes a thread in a blocking read when the daemon reads the
 * request.
 */
final class Link implements AutoCloseable {
    /** Polling this often takes some tens of microseconds, less than sleeping and being woken. */
    private static final int POLLS = 80;

    /** How long an interrupted thread still waits. Nearly every call ends sooner, and then its outcome is not in doubt. */
    private static final Duration GRACE = Duration.ofMillis(250);

    private final Backoff backoff = new Backoff();
    private final SocketChannel channel;
    private final SelectionKey key;

    private Link(SocketChannel channel, SelectionKey key) {
        this.channel = channel;
        this.key = key;
    }

    static Link connect(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        // A pending interrupt would close the channel.
        boolean interrupted = Thread.interrupted();
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return new Link(channel, channel.configureBlocking(false).register(Selector.open(), SelectionKey.OP_READ));
        } catch (IOException e) {
            channel.close();
            throw e;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The message for sockets to none of which a connection could be made. */
    static String unreachable(List<Path> sockets, List<IOException> failures) {
        // Java reports EACCES as a BindException, even from connect.
        String advice = failures.stream().anyMatch(BindException.class::isInstance)
                ? "permission denied. Add this account to the socket's group, then log in again or restart the service"
                : "start it (ferrohsm daemon), set its socket with daemon.socket or FERROHSM_SOCKET, or set mode = embedded";
        return "no daemon answers at " + sockets + ": " + advice;
    }

    /** Writes all that is left in {@code bytes}. */
    void write(ByteBuffer bytes) throws IOException {
        channel.write(bytes);
        while (bytes.hasRemaining()) {
            await(SelectionKey.OP_WRITE, 0);
            channel.write(bytes);
        }
    }

    /** Reads at least one byte. */
    void read(ByteBuffer into) throws IOException {
        int count;
        do {
            await(SelectionKey.OP_READ, 0);
            count = channel.read(into);
        } while (count == 0);
        if (count < 0) {
            throw new EOFException("the daemon closed the connection");
        }
    }

    /** The same, but false if nothing has come in time. */
    boolean read(ByteBuffer into, int seconds) throws IOException {
        int count = await(SelectionKey.OP_READ, TimeUnit.SECONDS.toMillis(seconds)) ? channel.read(into) : 0;
        if (count < 0) {
            throw new EOFException("the daemon closed the connection");
        }
        return count > 0;
    }

    /** Reads what arrives within a moment, if that has helped lately. */
    void poll(ByteBuffer into) throws IOException {
        if (backoff.isDue()) {
            boolean came = false;
            for (int i = 0; i < POLLS && !came; i++) {
                came = channel.read(into) != 0;
            }
            backoff.polled(came);
        }
    }

    /** Waits until there is something to read. */
    void awaitInput(int seconds) throws IOException {
        if (!await(SelectionKey.OP_READ, TimeUnit.SECONDS.toMillis(seconds))) {
            throw new SocketTimeoutException("no answer within " + seconds + " seconds");
        }
    }

    /** Whether the daemon is still connected. Only valid while no answer is expected. */
    boolean isAlive() {
        try {
            return channel.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a read would find bytes, or the end of the connection. */
    boolean hasInput() throws IOException {
        return key.interestOps(SelectionKey.OP_READ).selector().selectNow(selected -> {}) > 0;
    }

    void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** False if the time is up first; 0 sets no limit. */
    private boolean await(int operation, long millis) throws IOException {
        boolean ready = key.interestOps(operation).selector().select(selected -> {}, millis) > 0;
        if (ready || !Thread.currentThread().isInterrupted()) {
            return ready;
        }
        long began = System.nanoTime();
        for (long left = GRACE.toNanos(); left > 0; left = GRACE.toNanos() - (System.nanoTime() - began)) {
            long wait = TimeUnit.NANOSECONDS.toMillis(left) + 1;
            if (Interrupts.deferred(() -> key.selector().select(selected -> {}, wait)) > 0) {
                return true;
            }
        }
        throw new ClosedByInterruptException();
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            key.selector().close();
        }
    }
}
