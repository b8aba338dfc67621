// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A client's connection. One thread reads and writes, with direct buffers; any may {@link #stop} it. */
public interface ClientStream extends AutoCloseable {
    /** The other end has closed. */
    int END = 0;

    /** Nothing happened within the time that {@link #timeout} sets. */
    int TIMEOUT = -1;

    /** The most that one {@link #receive} or {@link #send} waits. */
    void timeout(int seconds) throws IOException;

    /** Who connected. */
    Peer peer() throws IOException;

    /**
     * Reads what is there, at least one byte and at most what is left in {@code into}.
     *
     * @return the number of bytes, {@link #END} or {@link #TIMEOUT}
     */
    int receive(ByteBuffer into) throws IOException;

    /** The same, for bytes that have probably not arrived yet. */
    default int awaitAndReceive(ByteBuffer into) throws IOException {
        return receive(into);
    }

    /** Reads without waiting, where that is cheaper than waking up: true if something was there. */
    default boolean receiveNow(ByteBuffer into) {
        return false;
    }

    /**
     * Writes some of what is left in {@code from}.
     *
     * @return the number of bytes, or {@link #TIMEOUT}
     */
    int send(ByteBuffer from) throws IOException;

    /** Whether the other end has closed, or {@link #stop} was called, and nothing is left to read. */
    boolean hasEnded();

    /** Lets the thread that reads find the end; an answer can still be written. */
    void stop();

    /** Lets the threads that read or write find the end. */
    void abort();

    @Override
    void close();
}
