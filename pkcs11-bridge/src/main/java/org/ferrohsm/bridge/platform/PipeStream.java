// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** A connection to a {@link PipeListener}. */
final class PipeStream implements ClientStream {
    /** Windows may not tell how much of a cancelled write has arrived, so a write gets one long try. */
    private static final int SEND_SECONDS = 30;

    private final int pipe;
    private final int stopped = Win32.createEvent();
    private final int aborted = Win32.createEvent();
    private boolean open = true;
    private int timeoutSeconds;

    private PipeStream(int pipe) {
        this.pipe = pipe;
    }

    static PipeStream of(int pipe) throws IOException {
        PipeStream stream = new PipeStream(pipe);
        int worst = Math.min(stream.stopped, stream.aborted);
        if (worst < 0) {
            stream.close();
        }
        Win32.check(worst, "cannot create an event");
        return stream;
    }

    @Override
    public void timeout(int seconds) {
        timeoutSeconds = seconds;
    }

    @Override
    public Peer peer() throws IOException {
        return Peer.ofOwnUser(Win32.check(Win32.clientOfOwnUser(pipe), "its process is not known to be this user's"));
    }

    @Override
    public int receive(ByteBuffer into) throws IOException {
        int count = Win32.transfer(pipe, into, into.position(), into.remaining(), false, timeoutSeconds, stopped);
        if (count == -Win32.BROKEN_PIPE || count == -Win32.CANCELLED) {
            return END;
        }
        if (count == 0 || count == -Win32.TIMEOUT) {
            return TIMEOUT;
        }
        into.position(into.position() + Win32.check(count, "cannot read from a client"));
        return count;
    }

    @Override
    public int send(ByteBuffer from) throws IOException {
        int count = Win32.transfer(pipe, from, from.position(), from.remaining(), true, SEND_SECONDS, aborted);
        from.position(from.position() + Win32.check(count, "cannot write to a client"));
        return count;
    }

    @Override
    public boolean hasEnded() {
        return Win32.hasEnded(pipe, stopped);
    }

    @Override
    public synchronized void stop() {
        if (open) {
            Win32.setEvent(stopped);
        }
    }

    @Override
    public synchronized void abort() {
        if (open) {
            Win32.setEvent(stopped);
            Win32.setEvent(aborted);
        }
    }

    @Override
    public synchronized void close() {
        if (open) {
            open = false;
            IntStream.of(pipe, stopped, aborted).filter(handle -> handle > 0).forEach(Win32::close);
        }
    }
}
