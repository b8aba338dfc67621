// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.relay;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLSocket;
import org.ferrohsm.wire.Remote;

/** The TLS side of a relay. */
final class ClientStream {
    private final SSLSocket tls;
    private final InputStream in;
    private final OutputStream out;

    ClientStream(SSLSocket tls) throws IOException {
        this.tls = tls;
        in = tls.getInputStream();
        out = tls.getOutputStream();
    }

    /** Reads some of what remains in the buffer. False if nothing came within a second. */
    boolean read(ByteBuffer into) throws IOException {
        try {
            int count = in.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
            if (count < 0) {
                throw new EOFException("the client closed the connection");
            }
            into.position(into.position() + count);
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    /** Sends the buffer up to its position. */
    void write(ByteBuffer bytes) throws IOException {
        out.write(bytes.array(), bytes.arrayOffset(), bytes.position());
    }

    void beat() throws IOException {
        out.write(new byte[Remote.HEADER]);
    }

    /** Answers a request without running it. */
    void notRun(int number) throws IOException {
        write(ByteBuffer.allocate(Remote.HEADER + 1)
                .putInt(number)
                .putInt(1)
                .putInt(0)
                .put((byte) Remote.NOT_RUN));
    }

    /** Says that nothing more is run, and reads on for a moment: closing with unread input would reset the connection first. */
    void goodbye(ByteBuffer scratch) throws IOException {
        notRun(0);
        tls.shutdownOutput();
        while (read(scratch.clear())) {}
    }
}
