// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/** A connected Unix socket on Linux. */
public final class UnixStream implements ClientStream {
    private final LibC libc;
    private final int fd;
    private boolean open = true;
    private int timeoutSeconds;

    UnixStream(LibC libc, int fd) {
        this.libc = libc;
        this.fd = fd;
    }

    @Override
    public void timeout(int seconds) throws IOException {
        libc.check(libc.timeout(fd, seconds), "cannot set a socket's timeout");
        timeoutSeconds = seconds;
    }

    @Override
    public Peer peer() throws IOException {
        long[] numbers = libc.peer(fd);
        libc.check((int) Math.min(0, numbers[0]), "cannot tell who connected");
        Set<Long> groups = new HashSet<>();
        for (int i = 2; i < numbers.length; i++) {
            groups.add(numbers[i]);
        }
        return new Peer(numbers[0], numbers[1], groups);
    }

    @Override
    public int receive(ByteBuffer into) throws IOException {
        return moved(
                into, libc.receive(fd, into, into.position(), into.remaining(), true), "cannot read from a client");
    }

    /** Linux also wakes a thread in recv() when the other end reads the last answer, and one in poll() only for input. */
    @Override
    public int awaitAndReceive(ByteBuffer into) throws IOException {
        return libc.check(libc.awaitInput(fd, timeoutSeconds), "cannot wait for a client") == 0
                ? TIMEOUT
                : receive(into);
    }

    @Override
    public boolean receiveNow(ByteBuffer into) {
        int count = libc.receive(fd, into, into.position(), into.remaining(), false);
        if (count <= 0) {
            return false;
        }
        into.position(into.position() + count);
        return true;
    }

    @Override
    public int send(ByteBuffer from) throws IOException {
        return moved(from, libc.send(fd, from, from.position(), from.remaining()), "cannot write to a client");
    }

    /** The same, with a descriptor that arrives with the first of those bytes. */
    public int send(ByteBuffer from, Descriptor passed) throws IOException {
        return moved(
                from,
                libc.sendWith(fd, from, from.position(), from.remaining(), passed.fd()),
                "cannot write to a client");
    }

    private int moved(ByteBuffer buffer, int count, String what) throws IOException {
        if (count == -LibC.EAGAIN) {
            return TIMEOUT;
        }
        buffer.position(buffer.position() + libc.check(count, what));
        return count;
    }

    @Override
    public boolean hasEnded() {
        return libc.hasEnded(fd);
    }

    @Override
    public synchronized void stop() {
        if (open) {
            libc.shutdown(fd, false);
        }
    }

    @Override
    public synchronized void abort() {
        if (open) {
            libc.shutdown(fd, true);
        }
    }

    @Override
    public synchronized void close() {
        if (open) {
            open = false;
            libc.close(fd);
        }
    }
}
